package dev.partita.triggers;

/** A consumer cannot start or continue. The message is one line for the user. */
public final class TriggerException extends Exception {
  private static final long serialVersionUID = 1L;

  TriggerException(String message) {
    super(message);
  }

  TriggerException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Whether records expired before they were read, so that no retry can deliver them. */
  public boolean isGap() {
    return getCause() instanceof StreamGapException;
  }
}
