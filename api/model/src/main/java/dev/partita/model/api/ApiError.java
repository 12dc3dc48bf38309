package dev.partita.model.api;

import dev.partita.model.Item;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An error as the client receives it.
 *
 * @param message the text, in AWS's words where they are known
 * @param item the item that failed a condition, if the request asked for it
 * @param cancellationReasons one for each part of a cancelled transaction; otherwise empty
 * @param throttlingReasons the limits that a throttled request exceeded; otherwise empty
 */
public record ApiError(
    ErrorType type,
    String message,
    @Nullable Item item,
    List<CancellationReason> cancellationReasons,
    List<ThrottlingReason> throttlingReasons) {

  /** An error with an optional item. */
  public ApiError(ErrorType type, String message, @Nullable Item item) {
    this(type, message, item, List.of(), List.of());
  }

  /** An error with only a message. */
  public ApiError(ErrorType type, String message) {
    this(type, message, null);
  }

  /** A ValidationException. */
  public static ApiError validation(String message) {
    return new ApiError(ErrorType.VALIDATION, message);
  }

  /** The error for more concurrent work than the server accepts. The client may try again later. */
  public static ApiError overloaded() {
    return new ApiError(
        ErrorType.SERVICE_UNAVAILABLE, "Too many requests are waiting; retry later");
  }

  /** The error for a cancelled transaction, with a reason for each of its parts in order. */
  public static ApiError transactionCanceled(List<CancellationReason> reasons) {
    String codes =
        reasons.stream().map(reason -> reason.code().text()).collect(Collectors.joining(", "));
    return new ApiError(
        ErrorType.TRANSACTION_CANCELED,
        "Transaction cancelled, please refer cancellation reasons for specific reasons ["
            + codes
            + "]",
        null,
        List.copyOf(reasons),
        List.of());
  }

  /** The error for a throttled request. */
  public static ApiError throttled(ErrorType type, String message, List<ThrottlingReason> reasons) {
    return new ApiError(type, message, null, List.of(), List.copyOf(reasons));
  }
}
