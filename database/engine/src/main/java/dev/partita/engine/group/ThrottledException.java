package dev.partita.engine.group;

import dev.partita.engine.capacity.Throttle.Limit;

/** A read was refused for lack of throughput. Nothing is charged. */
public final class ThrottledException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int tableId;
  private final long partition;
  private final Limit limit;

  /**
   * A read that was refused.
   *
   * @param tableId names the table or global index in storage keys
   * @param partition that refused it
   */
  public ThrottledException(int tableId, PartitionId partition, Limit limit) {
    super("the throughput does not suffice: " + limit);
    this.tableId = tableId;
    this.partition = partition.value();
    this.limit = limit;
  }

  /** Names the table or global index in storage keys. */
  public int tableId() {
    return tableId;
  }

  /** The partition that refused the read; others may admit it, if that is its own limit. */
  public PartitionId partition() {
    return new PartitionId(partition);
  }

  /** What is exceeded. */
  public Limit limit() {
    return limit;
  }
}
