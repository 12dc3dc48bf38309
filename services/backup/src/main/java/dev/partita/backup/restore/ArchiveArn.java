package dev.partita.backup.restore;

import dev.partita.backup.archive.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An extension of RestoreTableFromBackup for disaster recovery: {@code TABLE-ARN/archive/ID/TIME}
 * names any archive in the store and a group time, and restores all settings of the table.
 */
public record ArchiveArn(String archiveId, long time) {
  private static final Pattern ARN =
      Pattern.compile("arn:[^/]+/[^/]+/archive/([0-9]{14}-[0-9a-f]{8})/([0-9]{1,18})");

  /** Parses such an ARN; null for any other text. */
  public static @Nullable ArchiveArn parse(String text) {
    Matcher matcher = ARN.matcher(text);
    return matcher.matches()
        ? new ArchiveArn(matcher.group(1), Long.parseLong(matcher.group(2)))
        : null;
  }

  public static String of(Manifest archive, long time) {
    return archive.table().arn() + "/archive/" + archive.id() + "/" + time;
  }
}
