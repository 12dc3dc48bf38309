package dev.partita.engine.group;

/**
 * Bounds of a replication group.
 *
 * @param queueBytesMax bytes of commands that may wait for the writer, and memory that prepared
 *     transactions may hold
 * @param indexBacklogMax changes of a partition that may wait for its global indexes
 * @param indexBacklogBytesMax the same, in bytes of their records
 * @param collectionBytesMax bytes of an item collection of a table with local indexes, 10 GB on AWS
 * @param queues bounds the waiting commands of all groups together
 */
public record GroupLimits(
    long queueBytesMax,
    long indexBacklogMax,
    long indexBacklogBytesMax,
    long collectionBytesMax,
    QueueBudget queues) {
  /** What a node uses. */
  public static final GroupLimits DEFAULT =
      new GroupLimits(64L << 20, 50_000, 256L << 20, 10L << 30);

  /** The bounds of a group that shares no memory with others. */
  public GroupLimits(
      long queueBytesMax,
      long indexBacklogMax,
      long indexBacklogBytesMax,
      long collectionBytesMax) {
    this(
        queueBytesMax,
        indexBacklogMax,
        indexBacklogBytesMax,
        collectionBytesMax,
        QueueBudget.UNLIMITED);
  }

  /** A copy for groups whose queues share {@code budget}. */
  public GroupLimits sharing(QueueBudget budget) {
    return new GroupLimits(
        queueBytesMax, indexBacklogMax, indexBacklogBytesMax, collectionBytesMax, budget);
  }

  /** A copy with another bound on memory. */
  public GroupLimits withQueueBytesMax(long bytes) {
    return new GroupLimits(
        bytes, indexBacklogMax, indexBacklogBytesMax, collectionBytesMax, queues);
  }
}
