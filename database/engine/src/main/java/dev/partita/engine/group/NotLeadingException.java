package dev.partita.engine.group;

/**
 * A strongly consistent read met no replica that surely leads its group: what it read may be old.
 * Reading again, perhaps elsewhere, helps.
 */
public final class NotLeadingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public NotLeadingException() {
    super("the leader of a replication group was not found");
  }
}
