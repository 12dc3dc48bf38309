package dev.partita.base;

/** Thrown when an invariant does not hold. Do not catch it to continue with the same state. */
public class InvariantBrokenException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvariantBrokenException(String message) {
    super(message);
  }

  public InvariantBrokenException(String message, Throwable cause) {
    super(message, cause);
  }
}
