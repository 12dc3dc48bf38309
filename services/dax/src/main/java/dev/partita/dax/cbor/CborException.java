package dev.partita.dax.cbor;

/** The input is malformed, exceeds a limit, or has a value of an unexpected type. */
public final class CborException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Has no stack trace. */
  public CborException(String message) {
    super(message, null, false, false);
  }
}
