package dev.partita.client;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;

/**
 * The response to a request.
 *
 * @param operation the operation that was requested
 * @param status the HTTP status
 * @param body the body as received
 * @param keySource the {@link Credentials#source} of the request's key; may be empty
 */
public record ApiAnswer(String operation, int status, byte[] body, String keySource) {
  /** The message if a server refuses a request that was sent without keys. */
  public static final String UNSIGNED =
      "the server requires signed requests; use --credentials FILE, --profile NAME, or"
          + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY";

  private static final int TEXT_MAX = 500;
  private static final Set<String> KEY_ERRORS =
      Set.of("UnrecognizedClientException", "InvalidSignatureException", "ExpiredTokenException");

  /** The response to a request without a key, or with one of unknown source. */
  public ApiAnswer(String operation, int status, byte[] body) {
    this(operation, status, body, "");
  }

  /** Adds the source of the key to the message of an error, if the server rejected the key. */
  public static String withKeySource(String errorType, String message, String keySource) {
    return !keySource.isEmpty() && KEY_ERRORS.contains(errorType)
        ? message.stripTrailing() + " (the key is from " + keySource + ")"
        : message;
  }

  /** Whether the operation succeeded. */
  public boolean ok() {
    return status == 200;
  }

  /**
   * The name of the error, such as {@code ValidationException}, or {@code HTTP 503} if it has none.
   */
  public String errorType() {
    return ErrorType.of(status, body);
  }

  /** The body as text. */
  public String text() {
    return new String(body, StandardCharsets.UTF_8);
  }

  /**
   * The body of a successful response.
   *
   * @throws IOException if the response is an error
   */
  public JsonTree orThrow() throws IOException {
    if (!ok()) {
      throw error();
    }
    return JsonTree.parse(body);
  }

  /**
   * The exception for an error that the program did not expect. Its message names the operation.
   */
  public IOException refused() {
    return new IOException(operation + " was refused: " + error().getMessage());
  }

  /** The exception for an error response. */
  public ApiException error() {
    String message;
    try {
      JsonTree json = JsonTree.parse(body);
      message = json.get("message").text();
      message = message.isEmpty() ? json.get("Message").text() : message;
    } catch (IOException isNoJson) {
      String text = text();
      message = text.substring(0, Math.min(text.length(), TEXT_MAX)).strip();
    }
    if (message.startsWith("Signature expired: " + RequestSigner.Unsigned.TIME)
        || message.startsWith("Signature not yet current: " + RequestSigner.Unsigned.TIME)) {
      message = UNSIGNED;
    }
    String type = errorType();
    return new ApiException(status, type, withKeySource(type, message, keySource));
  }
}
