package dev.partita.engine.group;

import dev.partita.model.api.ApiError;
import org.jspecify.annotations.Nullable;

/**
 * The size of a transaction's request: items that are put, keys, values of expressions. At most 4
 * MB. What the items held before does not count.
 *
 * <p>Source: ScyllaDB's Alternator suite, verified on AWS.
 */
public final class TransactionSize {
  private static final long BYTES_MAX = 4L << 20;

  private TransactionSize() {}

  /** The error for a transaction that is too large. */
  public static ApiError error(long bytes) {
    return ApiError.validation(
        "Transaction payload size cannot exceed 4MB. Payload Size: " + bytes);
  }

  /** Whether that many bytes are too many. */
  public static boolean isExceeded(long bytes) {
    return bytes > BYTES_MAX;
  }

  /** The error for a TransactGetItems that reads too much. */
  public static ApiError readError() {
    return ApiError.validation("Payload in response is too large.");
  }

  /**
   * The error for a small transaction that changes items so large that the changes, with index rows
   * and the images of a stream, do not fit an entry of the log. AWS has no such limit.
   */
  public static ApiError writeError() {
    return ApiError.validation(
        "Transaction changes more than the server can write at once: the items, their rows in local"
            + " secondary indexes and what a stream holds of them");
  }

  /** The larger size of an item before and after: what its capacity is counted by. */
  public static int of(Outcome.Applied item) {
    return Math.max(of(item.before()), of(item.after()));
  }

  private static int of(@Nullable StoredItem item) {
    return item == null ? 0 : item.size();
  }
}
