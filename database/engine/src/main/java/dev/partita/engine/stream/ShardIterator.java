package dev.partita.engine.stream;

import dev.partita.engine.group.PartitionId;

/**
 * A place in a shard from which records are read.
 *
 * @param arn of the stream
 * @param streamId of the stream
 * @param partition whose changes the shard has
 * @param shard the number of the shard within the partition
 * @param sequence the least that the next record may have
 * @param created milliseconds since 1970 by the service clock
 * @param emptyPages how many empty pages come first; see {@link StreamFaults}
 */
record ShardIterator(
    String arn,
    long streamId,
    PartitionId partition,
    int shard,
    long sequence,
    long created,
    int emptyPages) {

  ShardIterator(
      String arn, long streamId, PartitionId partition, int shard, long sequence, long created) {
    this(arn, streamId, partition, shard, sequence, created, 0);
  }

  /** A copy at the same place that returns so many empty pages first. */
  ShardIterator delayed(int pages, long now) {
    return new ShardIterator(arn, streamId, partition, shard, sequence, now, pages);
  }

  /** A copy at a later place in the shard. */
  ShardIterator advance(long nextSequence, long now) {
    return new ShardIterator(arn, streamId, partition, shard, nextSequence, now);
  }
}
