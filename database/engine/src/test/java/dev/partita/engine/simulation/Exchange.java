package dev.partita.engine.simulation;

import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.ApiResponse;
import dev.partita.model.api.ErrorType;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A request of a client and what it makes of the answer. One of the methods is called, once. */
interface Exchange {
  /** Errors that tell of nothing but bad luck: the same request may succeed later. */
  Set<ErrorType> TRANSIENT =
      Set.of(
          ErrorType.SERVICE_UNAVAILABLE,
          ErrorType.THROTTLING,
          ErrorType.PROVISIONED_THROUGHPUT_EXCEEDED,
          ErrorType.REQUEST_LIMIT_EXCEEDED,
          ErrorType.TRANSACTION_CONFLICT,
          ErrorType.TRANSACTION_IN_PROGRESS);

  ApiRequest request();

  /** It succeeded; {@code start} and {@code end} are places in the order of all events. */
  void completed(ApiResponse response, long start, long end);

  /** It failed, and certainly did nothing, now or later. */
  void refused(ApiError error, long start, long end);

  /** Nobody knows what became of it: an answer that says so, or none. */
  void unknown(long start);

  /** What the same client sends next; null if it may choose anything. */
  default @Nullable Exchange then() {
    return null;
  }

  /** Whether an error leaves open whether the request was carried out. */
  static boolean isUnknown(ApiError error) {
    return error.type() == ErrorType.INTERNAL_SERVER_ERROR;
  }

  /** Whether an error is one of {@link #TRANSIENT}. */
  static boolean isTransient(ApiError error) {
    return TRANSIENT.contains(error.type());
  }
}
