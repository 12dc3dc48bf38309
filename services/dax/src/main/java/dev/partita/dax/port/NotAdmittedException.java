package dev.partita.dax.port;

import org.jspecify.annotations.Nullable;

/** The sender of a request could not be established. The message is for the client. */
public final class NotAdmittedException extends Exception {
  /** The type if the connection has sent no signature. Clients then send one and retry. */
  public static final String MISSING = "MissingAuthenticationTokenException";

  /** The type if the server cannot decide now. Clients retry. */
  public static final String UNAVAILABLE = "ServiceUnavailable";

  private static final long serialVersionUID = 1L;

  private final String type;

  /** Creates the exception with the name of AWS's error, such as InvalidSignatureException. */
  public NotAdmittedException(String type, @Nullable String message) {
    super(message, null, false, false);
    this.type = type;
  }

  /** The error for a connection without a signature. */
  public static NotAdmittedException missing() {
    return new NotAdmittedException(MISSING, "Request is missing Authentication Token");
  }

  /** The name of the error. */
  public String type() {
    return type;
  }
}
