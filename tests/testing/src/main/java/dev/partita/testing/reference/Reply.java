package dev.partita.testing.reference;

/**
 * A response.
 *
 * @param status the HTTP status
 * @param errorType the error's short name, or empty
 * @param message the error's message; empty if there is none. Also empty in the model's response if
 *     AWS's message is uncertain
 * @param body the members of the response; for an error only those other than type and message
 */
public record Reply(int status, String errorType, String message, Json.ObjectOf body) {

  static Reply success(Json.ObjectOf body) {
    return new Reply(200, "", "", body);
  }

  /** Whether the operation succeeded. */
  public boolean succeeded() {
    return errorType.isEmpty();
  }
}
