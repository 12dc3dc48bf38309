package dev.partita.access.signature;

/** A request whose sender could not be established. The message is for the client. */
public final class AuthenticationException extends Exception {
  private static final long serialVersionUID = 1L;

  private final Kind kind;

  /** The errors, with their names in AWS's JSON protocols and in its query protocol. */
  public enum Kind {
    MISSING("MissingAuthenticationTokenException", "MissingAuthenticationToken"),
    INCOMPLETE("IncompleteSignatureException", "IncompleteSignature"),
    INVALID("InvalidSignatureException", "SignatureDoesNotMatch"),
    UNRECOGNIZED("UnrecognizedClientException", "InvalidClientTokenId"),
    EXPIRED_TOKEN("ExpiredTokenException", "ExpiredToken"),
    /** This node cannot verify requests now; the client may retry. */
    UNAVAILABLE("ServiceUnavailable", "ServiceUnavailable");

    private final String jsonName;
    private final String queryCode;

    Kind(String jsonName, String queryCode) {
      this.jsonName = jsonName;
      this.queryCode = queryCode;
    }
  }

  /** Creates the exception, without a stack trace. */
  public AuthenticationException(Kind kind, String message) {
    super(message, null, false, false);
    this.kind = kind;
  }

  /** Which error it is. */
  public Kind kind() {
    return kind;
  }

  /** The error's name in the JSON protocols, such as InvalidSignatureException. */
  public String name() {
    return kind.jsonName;
  }

  /** The error's code in the query protocol, such as SignatureDoesNotMatch. */
  public String queryCode() {
    return kind.queryCode;
  }

  /** A line for logs. It leaves out what the message quotes from the request. */
  public String summary() {
    return name() + ": " + String.valueOf(getMessage()).split("\n|, got '| Got '|, not '", 2)[0];
  }
}
