package dev.partita.backup.restore;

import dev.partita.backup.archive.Manifest;
import dev.partita.backup.job.JobIds;
import dev.partita.base.arn.ResourcePath;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An extension of RestoreTableFromBackup for disaster recovery: {@code TABLE-ARN/archive/ID/TIME}
 * names any archive in the store and a group time, and restores the settings of the table. Time to
 * live would delete what a restore has just rescued, so it needs {@code TIME-all}.
 *
 * @param isDisasterRecovery whether the whole database is being restored
 */
public record ArchiveArn(String archiveId, long time, boolean isDisasterRecovery) {
  private static final String ALL = "-all";
  private static final Pattern TIME = Pattern.compile("[0-9]{1,18}(" + ALL + ")?");

  /** Parses such an ARN; null for any other text. */
  public static @Nullable ArchiveArn parse(String text) {
    ResourcePath path = ResourcePath.ofArn(text);
    return path != null
            && path.is(ResourcePath.ARCHIVE)
            && JobIds.isValid(path.id())
            && TIME.matcher(path.qualifier()).matches()
        ? new ArchiveArn(
            path.id(),
            Long.parseLong(path.qualifier().replace(ALL, "")),
            path.qualifier().endsWith(ALL))
        : null;
  }

  public static String of(Manifest archive, long time) {
    return archive.table().arn() + "/archive/" + archive.id() + "/" + time;
  }

  static String ofDisasterRecovery(Manifest archive, long time) {
    return of(archive, time) + ALL;
  }
}
