package dev.partita.backup.transfer;

import dev.partita.backup.BackupOperation;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.AnswerMembers;
import org.jspecify.annotations.Nullable;

/**
 * The identity and outcome of a job.
 *
 * @param endedMillis 0 while it runs
 */
public record JobState(
    String id,
    String tableName,
    int tableId,
    String tableUuid,
    long startedMillis,
    long endedMillis,
    @Nullable Failure failure) {
  public static JobState started(String id, TableDescriptor table, long nowMillis) {
    return new JobState(id, table.name(), table.tableId(), table.uuid(), nowMillis, 0, null);
  }

  public boolean hasEnded() {
    return endedMillis != 0;
  }

  /** The state after the end. A job that has ended keeps its outcome. */
  public JobState ended(long nowMillis, @Nullable Failure outcome) {
    return hasEnded()
        ? this
        : new JobState(
            id,
            tableName,
            tableId,
            tableUuid,
            startedMillis,
            Math.max(nowMillis, startedMillis),
            outcome);
  }

  /** The state of a running job that has met a failure; unchanged if that is null. */
  public JobState failing(@Nullable Failure cause) {
    return hasEnded() || cause == null
        ? this
        : new JobState(id, tableName, tableId, tableUuid, startedMillis, 0, cause);
  }

  public String status() {
    if (!hasEnded()) {
      return "IN_PROGRESS";
    }
    return failure == null ? "COMPLETED" : "FAILED";
  }

  public AnswerMembers addTimes(AnswerMembers members) {
    members.add("StartTime", BackupOperation.seconds(startedMillis));
    return hasEnded() ? members.add("EndTime", BackupOperation.seconds(endedMillis)) : members;
  }

  public AnswerMembers addFailure(AnswerMembers members) {
    return failure == null || !hasEnded()
        ? members
        : members.add("FailureCode", failure.code()).add("FailureMessage", failure.message());
  }
}
