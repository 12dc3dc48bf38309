package dev.partita.engine.stream;

import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.FeedCursor;
import dev.partita.engine.change.StreamShard;
import dev.partita.engine.group.PartitionCounters;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.StreamDescriptor;
import dev.partita.engine.stream.StreamRetention.Released;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the change log of one partition is trimmed. Each time costs an entry of the group's
 * log, so it waits until that is worth it; and it remembers what it knows of the log, so that most
 * looks read nothing.
 */
final class PartitionUpkeep {
  /** This many changes are worth an entry at once; fewer have to wait. */
  private static final long WORTH_CHANGES = 1_000;

  private static final long WAIT_MILLIS = 30_000;

  /** A stream whose records come of age one by one is trimmed once in this time. */
  private static final long RELEASE_INTERVAL_MILLIS = 60_000;

  /** On a full disk, a subscriber's backlog of this size is dropped so that clients can write. */
  private static final long FULL_DISK_FEED_BYTES_MAX = 16L << 20;

  private final StreamRetention retention;
  private final long feedBytesMax;

  private List<StreamShard> shards = List.of();
  private List<StreamDescriptor> streams = List.of();
  private @Nullable Released released;

  private long advancedAt;
  private long dueAt;

  /** Knows nothing of the partition yet. */
  PartitionUpkeep(StreamRetention retention, long feedBytesMax, long now) {
    this.feedBytesMax = feedBytesMax;
    this.retention = retention;
    this.advancedAt = now;
  }

  /**
   * What to submit to the group.
   *
   * @param forgottenBefore as in {@code GroupCommand.AdvanceChangeLog}
   */
  record Advance(long indexedThrough, long trimThrough, long forgottenBefore) {}

  /**
   * Looks at the partition. May read the disk.
   *
   * @param tableStreams the streams of the table
   * @param now by the service clock
   * @return null if nothing is worth doing
   */
  @Nullable Advance decide(
      ReplicationGroup group,
      PartitionDescriptor partition,
      List<StreamDescriptor> tableStreams,
      long now) {
    PartitionId id = partition.id();
    // In this order, a subscriber that the state lacks starts after the last sequence.
    PartitionCounters counters = group.counters(id);
    ChangeLogState log = group.changeLog(id);
    boolean recorded = partition.schema().changes().isOn();
    dueAt = StreamRetention.NEVER;
    if (log == null || counters == null) {
      return null;
    }
    long last = counters.lastSequence();
    boolean indexed = partition.schema().changes().globalIndexes();
    long indexedThrough = indexed ? group.indexedThrough(id) : last;
    Released free = released(group, id, log, tableStreams, last, now);
    long consumed = Math.min(indexedThrough, confirmedThrough(group, id, log, last));
    long trim = Math.max(log.trimmedThrough(), Math.min(free.through(), consumed));
    long forgottenBefore = retention.forgottenBefore(log, tableStreams, trim);
    if (!recorded && log.shards().isEmpty() && isEmpty(group, id, log)) {
      return null;
    }
    long trimmed = trim - log.trimmedThrough();
    long moved = indexed ? Math.max(trimmed, indexedThrough - log.indexedThrough()) : trimmed;
    boolean worth =
        forgottenBefore > 0
            || moved >= WORTH_CHANGES
            || (moved > 0 && (!indexed || now - advancedAt >= WAIT_MILLIS));
    if (!worth) {
      long gatheredAt = moved > 0 ? advancedAt + WAIT_MILLIS : StreamRetention.NEVER;
      dueAt = consumed < last ? now : Math.min(free.dueAt(), gatheredAt);
      return null;
    }
    dueAt = now;
    advancedAt = now;
    return new Advance(indexed ? indexedThrough : 0, trim, forgottenBefore);
  }

  /**
   * When another look is needed, by the service clock, if the partition does not change before;
   * {@link StreamRetention#NEVER} if none is.
   */
  long dueAt() {
    return dueAt;
  }

  /** The least position of the subscribers within their limit. Trimming breaks the others. */
  private long confirmedThrough(
      ReplicationGroup group, PartitionId id, ChangeLogState log, long last) {
    long through = last;
    for (FeedCursor cursor : log.cursors()) {
      if (cursor.confirmed() < through && !log.isBroken(cursor)) {
        long bytes = group.changeBytesAfter(id, cursor.confirmed());
        if (bytes <= feedBytesMax
            && (bytes <= FULL_DISK_FEED_BYTES_MAX || !group.isShortOfSpace())) {
          through = cursor.confirmed();
        }
      }
    }
    return through;
  }

  private Released released(
      ReplicationGroup group,
      PartitionId id,
      ChangeLogState log,
      List<StreamDescriptor> tableStreams,
      long lastSequence,
      long now) {
    Released known = released;
    if (known == null
        || now >= known.dueAt()
        || !shards.equals(log.shards())
        || !streams.equals(tableStreams)) {
      Released next = retention.released(group, id, log, tableStreams, lastSequence);
      known = new Released(next.through(), Math.max(next.dueAt(), now + RELEASE_INTERVAL_MILLIS));
      released = known;
      shards = log.shards();
      streams = tableStreams;
    }
    return known;
  }

  private static boolean isEmpty(ReplicationGroup group, PartitionId id, ChangeLogState log) {
    return StreamRetention.changeFrom(group, id, log.trimmedThrough() + 1) == null;
  }
}
