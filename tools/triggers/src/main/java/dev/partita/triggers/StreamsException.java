package dev.partita.triggers;

import java.io.IOException;

/** The endpoint returned an error. */
final class StreamsException extends IOException {
  private static final long serialVersionUID = 1L;

  private final int status;
  private final String type;

  /** How the consumer handles an error. */
  enum Reaction {
    /** Repeat the request later. */
    RETRY,
    /** Create a new iterator for the same position. */
    NEW_ITERATOR,
    /** The position is older than all remaining records: continue with the oldest. */
    TRIMMED,
    /** The stream, shard or table does not exist. */
    NOT_FOUND,
    /** Stop with an error. */
    GIVE_UP
  }

  StreamsException(int status, String type, String message) {
    super(type + (message.isEmpty() ? "" : ": " + message));
    this.status = status;
    this.type = type;
  }

  String type() {
    return type;
  }

  Reaction reaction() {
    return switch (type) {
      case "ExpiredIteratorException" -> Reaction.NEW_ITERATOR;
      case "TrimmedDataAccessException" -> Reaction.TRIMMED;
      case "ResourceNotFoundException" -> Reaction.NOT_FOUND;
      case "LimitExceededException",
          "ProvisionedThroughputExceededException",
          "RequestLimitExceeded",
          "ThrottlingException",
          "Throttling" ->
          Reaction.RETRY;
      default -> status >= 500 || status == 429 ? Reaction.RETRY : Reaction.GIVE_UP;
    };
  }
}
