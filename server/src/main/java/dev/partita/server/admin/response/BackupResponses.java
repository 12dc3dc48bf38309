package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Inline;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The responses of the routes under {@code /_partita/backup}. */
public final class BackupResponses {
  private BackupResponses() {}

  /** {@code GET backup/list}. */
  public record Listing(
      List<StoredArchive> archives, List<Database> databases, List<String> problems)
      implements JsonRecord {}

  /** A backup, which has a name and an ARN, or a recovery archive, which has an earliest time. */
  public record Archive(
      String id,
      String tableName,
      String kind,
      String status,
      String time,
      @Nullable String backupName,
      @Nullable String backupArn,
      @Nullable String earliestTime,
      long items,
      long bytes) {}

  /** Older servers report no database or region. */
  public record StoredArchive(
      @Inline Archive archive, @Nullable String database, @Nullable String region) {}

  /** A database that has written archives. {@code time} is that of the latest. */
  public record Database(
      String id,
      String region,
      boolean isOwn,
      String server,
      List<String> tables,
      long items,
      @Nullable Instant time) {}

  /** {@code GET backup/progress}. */
  public record Progress(@Inline Archive archive, long doneItems) implements JsonRecord {}

  /**
   * The {@link Progress} of a deleted or unknown backup.
   *
   * @param storedFiles how many of its files the store still has; older servers do not report it
   */
  public record Deleted(String id, String status, @Nullable Long storedFiles)
      implements JsonRecord {}

  /**
   * {@code GET backup/plan}.
   *
   * @param databases null unless the caller must choose one
   * @param database null unless a whole database is restored, as are the components after it
   */
  public record Plan(
      List<Step> steps,
      List<String> problems,
      @Nullable List<String> notes,
      @Nullable List<Database> databases,
      @Nullable Database database,
      @Nullable List<String> leftOut,
      @Nullable Boolean hasIdentities,
      @Nullable Boolean hasMonitoring)
      implements JsonRecord {
    /** The restore of one archive. */
    public static Plan of(Step step, List<String> notes) {
      return new Plan(List.of(step), List.of(), notes, null, null, null, null, null);
    }

    /** A plan that restores nothing. */
    public static Plan empty(List<String> problems, @Nullable List<Database> databases) {
      return new Plan(List.of(), problems, null, databases, null, null, null, null);
    }
  }

  /** The restore of one table. {@code time} is a group time, and all that older servers report. */
  public record Step(
      String arn, @Nullable Instant asOf, String id, long items, String tableName, Instant time) {
    public Instant wallTime() {
      return asOf == null ? time : asOf;
    }
  }

  /** {@code GET backup/restores}, by target table. */
  public record Restores(Map<String, Restore> restores) implements JsonRecord {}

  /** {@code id} is that of the archive. */
  public record Restore(
      String id, Instant time, long doneItems, String status, @Nullable String failure) {}

  /** {@code POST backup/verify}. The next request continues {@code after} this file. */
  public record VerifiedFiles(String after, long doneFiles, long files, List<String> problems)
      implements JsonRecord {}

  /**
   * {@code GET backup/check}.
   *
   * @param time by which the server may delete data for its age
   */
  public record Check(List<CheckedBackup> backups, Instant time) implements JsonRecord {}

  /** An on-demand backup of this database. {@code problem} is null unless it is damaged. */
  public record CheckedBackup(
      String id,
      String arn,
      String name,
      String tableName,
      String tableId,
      Instant time,
      String status,
      boolean isBeingRestored,
      @Nullable String problem) {}

  /** {@code POST backup/rotate-key}. */
  public record KeyRotation(String key, List<String> notes, long otherDataKeys, long ownDataKeys)
      implements JsonRecord {}

  /** {@code POST backup/reset-key}. */
  public record KeyReset() implements JsonRecord {}
}
