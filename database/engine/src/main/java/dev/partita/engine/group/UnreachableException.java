package dev.partita.engine.group;

/** The node that leads a group did not answer a read, or could not take it. Trying again helps. */
public final class UnreachableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * A node that does not answer.
   *
   * @param reason in words, for the log
   */
  public UnreachableException(String reason) {
    super(reason);
  }
}
