package dev.partita.storage;

/** The file system is full. Reads still work; writes fail until the store has recovered. */
public final class NoSpaceException extends StorageException {
  private static final long serialVersionUID = 1L;

  public NoSpaceException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Whether a full disk caused a failure, whichever layer or library reports it. */
  public static boolean isCauseOf(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = String.valueOf(cause.getMessage());
      if (cause instanceof NoSpaceException
          || message.contains("No space left")
          || message.contains("quota exceeded")) {
        return true;
      }
    }
    return false;
  }
}
