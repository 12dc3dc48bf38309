package dev.partita.engine.group;

/**
 * What was to be read does not lie in that partition of the group, or not any more: the partition
 * was moved, split or deleted since the read was planned. Planning again helps.
 */
public final class WrongPartitionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public WrongPartitionException() {
    super("the partition is not here, or has other keys");
  }
}
