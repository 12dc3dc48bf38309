package dev.partita.backup.transfer.bulk;

import dev.partita.backup.transfer.Failure;
import dev.partita.backup.transfer.JobState;
import dev.partita.backup.transfer.TransferJob;
import dev.partita.backup.transfer.load.LoadProgress;
import dev.partita.model.api.AnswerMembers;
import dev.partita.model.api.ApiException;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The stored state of a bulk operation. */
record BulkJob(
    JobState state, BulkRequest request, LoadProgress progress, Written written, boolean cancelled)
    implements TransferJob {
  /**
   * What was written up to the checkpoint: bytes by the rules of BulkOperationUsage, and reports.
   *
   * @param refused the valid records that the table rejected
   */
  record Written(
      long tableBytes,
      Map<String, Long> localBytes,
      Map<String, Long> globalBytes,
      long refused,
      int errorFiles,
      int conditionFiles) {
    static final Written NONE = new Written(0, Map.of(), Map.of(), 0, 0, 0);
  }

  long failedItems() {
    return progress.failed() + written.refused;
  }

  String status() {
    if (cancelled) {
      return state.hasEnded() ? "CANCELLED" : "CANCELLING";
    }
    return state.hasEnded() && state.failure() == null && failedItems() > 0
        ? "COMPLETED_WITH_ERRORS"
        : state.status();
  }

  /** A cancellation that was acknowledged takes precedence over any other outcome. */
  BulkJob ended(long nowMillis, @Nullable Failure failure) {
    Failure outcome =
        cancelled ? new Failure("RequestCancelled", "The request was cancelled") : failure;
    return new BulkJob(state.ended(nowMillis, outcome), request, progress, written, cancelled);
  }

  BulkJob cancel() {
    if (state.hasEnded()) {
      throw ApiException.validation(
          "Invalid Request: Bulk operation is already in terminal state: " + status());
    }
    return new BulkJob(state, request, progress, written, true);
  }

  AnswerMembers usage() {
    long indexes =
        Stream.concat(written.localBytes.values().stream(), written.globalBytes.values().stream())
            .mapToLong(Long::longValue)
            .sum();
    return bytes(written.tableBytes + indexes)
        .add("TableName", state.tableName())
        .add("Table", bytes(written.tableBytes))
        .add("LocalSecondaryIndexes", byIndex(written.localBytes))
        .add("GlobalSecondaryIndexes", byIndex(written.globalBytes));
  }

  private static AnswerMembers bytes(long count) {
    return new AnswerMembers().add("BulkPutBytes", count);
  }

  private static @Nullable AnswerMembers byIndex(Map<String, Long> counts) {
    AnswerMembers members = new AnswerMembers();
    counts.forEach((name, count) -> members.add(name, bytes(count)));
    return counts.isEmpty() ? null : members;
  }
}
