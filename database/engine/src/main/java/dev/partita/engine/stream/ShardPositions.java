package dev.partita.engine.stream;

import dev.partita.engine.change.StreamShard;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.engine.stream.StreamDirectory.Found;
import dev.partita.model.api.GetShardIteratorRequest;
import dev.partita.model.api.ShardIteratorType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** GetShardIterator: finds the place in a shard that a request describes. */
final class ShardPositions {
  private final StreamDirectory directory;
  private final ServerIdentity identity;

  ShardPositions(StreamDirectory directory, ServerIdentity identity) {
    this.directory = directory;
    this.identity = identity;
  }

  CompletableFuture<ShardIterator> find(GetShardIteratorRequest request, long now) {
    Found found = directory.find(request.streamArn());
    if (found == null) {
      throw StreamErrors.streamNotFound();
    }
    ShardId id = ShardId.parse(request.shardId());
    PartitionPlacement placement =
        id == null ? null : StreamDirectory.find(found.table(), id.partition());
    if (id == null || placement == null) {
      throw StreamErrors.shardNotFound();
    }
    return directory
        .figures(List.of(placement))
        .thenApply(figures -> find(request, found, id, figures.get(id.partition()), now));
  }

  private ShardIterator find(
      GetShardIteratorRequest request,
      Found found,
      ShardId id,
      @Nullable PartitionFigures partition,
      long now) {
    StreamShard shard =
        partition == null
            ? null
            : StreamDirectory.shard(partition.changeLog(), found.stream().streamId(), id.number());
    if (partition == null || shard == null || shard.opened() != id.opened()) {
      throw StreamErrors.shardNotFound();
    }
    return new ShardIterator(
        identity.streamArn(found.table().name(), found.stream().label()),
        shard.streamId(),
        id.partition(),
        shard.number(),
        position(
            request,
            shard,
            partition.changeLog().trimmedThrough(),
            partition.counters().lastSequence()),
        now);
  }

  private static long position(
      GetShardIteratorRequest request, StreamShard shard, long trimmedThrough, long lastSequence) {
    ShardIteratorType type = request.shardIteratorType();
    return switch (type) {
      case TRIM_HORIZON -> Math.max(shard.firstSequence(), trimmedThrough + 1);
      case LATEST ->
          shard.isOpen()
              ? Math.max(shard.firstSequence(), lastSequence + 1)
              : shard.lastSequence() + 1;
      case AT_SEQUENCE_NUMBER ->
          position(request.sequenceNumber(), 0, shard, trimmedThrough, lastSequence);
      case AFTER_SEQUENCE_NUMBER ->
          position(request.sequenceNumber(), 1, shard, trimmedThrough, lastSequence);
    };
  }

  /**
   * The place of a sequence number of the shard plus {@code behind}, or the shard's first record
   * for an earlier number, which clients may have from the shard's parent or from an earlier
   * stream.
   *
   * <p>Source: answers of AWS, October 2026.
   */
  private static long position(
      @Nullable String number,
      int behind,
      StreamShard shard,
      long trimmedThrough,
      long lastSequence) {
    long sequence = number == null ? SequenceNumbers.INVALID : SequenceNumbers.parse(number);
    long last =
        shard.isOpen() ? Math.max(shard.firstSequence(), lastSequence) : shard.lastSequence();
    if (sequence == SequenceNumbers.INVALID || sequence > last) {
      throw StreamErrors.invalidSequenceNumber();
    }
    return untrimmed(Math.max(sequence + behind, shard.firstSequence()), trimmedThrough);
  }

  private static long untrimmed(long position, long trimmedThrough) {
    if (position <= trimmedThrough) {
      throw StreamErrors.trimmed();
    }
    return position;
  }
}
