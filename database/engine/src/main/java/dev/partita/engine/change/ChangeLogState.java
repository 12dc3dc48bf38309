package dev.partita.engine.change;

import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How far a partition's change log is used and trimmed, and the shards that are cut from it.
 *
 * @param trimmedThrough records up to this sequence are gone
 * @param indexedThrough the global indexes hold all changes up to this sequence
 * @param shardCount how many shards the partition has had
 * @param shards those whose records may still be read, oldest first
 * @param cursors one for each subscriber of the partition feed
 */
public record ChangeLogState(
    long trimmedThrough,
    long indexedThrough,
    int shardCount,
    List<StreamShard> shards,
    List<FeedCursor> cursors) {
  /** Nothing was ever recorded. */
  public static final ChangeLogState EMPTY = new ChangeLogState(0, 0, 0, List.of());

  private static final int TRIMMED_THROUGH = 1;
  private static final int INDEXED_THROUGH = 2;
  private static final int SHARD_COUNT = 3;
  private static final int SHARD = 4;
  private static final int CURSOR = 5;

  /** A state without subscribers. */
  public ChangeLogState(
      long trimmedThrough, long indexedThrough, int shardCount, List<StreamShard> shards) {
    this(trimmedThrough, indexedThrough, shardCount, shards, List.of());
  }

  /** The cursor of a subscriber; null if it has none. */
  public @Nullable FeedCursor cursor(String subscription) {
    for (FeedCursor cursor : cursors) {
      if (cursor.subscription().equals(subscription)) {
        return cursor;
      }
    }
    return null;
  }

  /** Whether records were trimmed that the subscriber had not confirmed. */
  public boolean isBroken(FeedCursor cursor) {
    return cursor.confirmed() < trimmedThrough;
  }

  /** A copy with other cursors. */
  public ChangeLogState withCursors(List<FeedCursor> others) {
    return new ChangeLogState(trimmedThrough, indexedThrough, shardCount, shards, others);
  }

  /** A copy with exactly these subscribers. New ones start after {@code lastSequence}. */
  public ChangeLogState withSubscribers(List<String> subscriptions, long lastSequence, long now) {
    return withCursors(
        subscriptions.stream()
            .map(
                id -> Objects.requireNonNullElse(cursor(id), new FeedCursor(id, lastSequence, now)))
            .toList());
  }

  /** A copy in which a subscriber has advanced. A broken cursor stays broken. */
  public ChangeLogState confirm(String subscription, long sequence) {
    return withCursors(
        cursors.stream()
            .map(cursor ->
                cursor.subscription().equals(subscription) && !isBroken(cursor)
                    ? cursor.advance(sequence)
                    : cursor)
            .toList());
  }

  /** The shard of {@code streamId} that is open; null if there is none. */
  public @Nullable StreamShard openShard(long streamId) {
    for (StreamShard shard : shards) {
      if (shard.streamId() == streamId && shard.isOpen()) {
        return shard;
      }
    }
    return null;
  }

  /** Ends the open shard of {@code streamId}, if there is one, with {@code lastSequence}. */
  public ChangeLogState closeShard(long streamId, long lastSequence, long now) {
    List<StreamShard> changed = new ArrayList<>(shards.size());
    for (StreamShard shard : shards) {
      changed.add(
          shard.streamId() == streamId && shard.isOpen() ? shard.close(lastSequence, now) : shard);
    }
    return new ChangeLogState(trimmedThrough, indexedThrough, shardCount, changed, cursors);
  }

  /**
   * The newest shard of a stream, as the parent of the next; null if there is none.
   *
   * @param partition the id of the partition whose change log this is
   */
  public StreamShard.@Nullable Parent newestShard(long streamId, long partition) {
    for (StreamShard shard : shards.reversed()) {
      if (shard.streamId() == streamId) {
        return new StreamShard.Parent(partition, shard.number(), shard.opened());
      }
    }
    return null;
  }

  /**
   * Begins a shard. It is never older than its parent, whose group may have had another clock:
   * consumers read shards in the order of their age.
   */
  public ChangeLogState openShard(
      long streamId, StreamShard.@Nullable Parent parent, long firstSequence, long now) {
    long opened = parent == null ? now : Math.max(now, parent.opened());
    int number = shardCount + 1;
    List<StreamShard> changed = new ArrayList<>(shards);
    changed.add(
        new StreamShard(streamId, number, parent, firstSequence, StreamShard.OPEN, opened, 0));
    return new ChangeLogState(trimmedThrough, indexedThrough, number, changed, cursors);
  }

  /**
   * The state after records were trimmed and indexes have advanced.
   *
   * @param forgottenBefore shards that were closed earlier and have no record left are forgotten
   */
  public ChangeLogState advance(long trimmed, long indexed, long forgottenBefore) {
    List<StreamShard> kept = new ArrayList<>(shards.size());
    for (StreamShard shard : shards) {
      if (shard.isOpen() || shard.lastSequence() > trimmed || shard.closed() >= forgottenBefore) {
        kept.add(shard);
      }
    }
    return new ChangeLogState(
        Math.max(trimmedThrough, trimmed),
        Math.max(indexedThrough, indexed),
        shardCount,
        kept,
        cursors);
  }

  /** The record to store. */
  public byte[] encode() {
    FieldWriter fields =
        new FieldWriter()
            .integer(TRIMMED_THROUGH, trimmedThrough)
            .integer(INDEXED_THROUGH, indexedThrough)
            .integer(SHARD_COUNT, shardCount);
    for (StreamShard shard : shards) {
      fields.nested(SHARD, shard.encode());
    }
    cursors.forEach(cursor -> fields.nested(CURSOR, cursor.encode()));
    return fields.toRecord();
  }

  /** Reads what {@link #encode} made. */
  public static ChangeLogState decode(byte[] record) {
    FieldReader fields = FieldReader.ofRecord(record);
    return new ChangeLogState(
        fields.integer(TRIMMED_THROUGH, 0),
        fields.integer(INDEXED_THROUGH, 0),
        (int) fields.integer(SHARD_COUNT, 0),
        fields.nested(SHARD).stream().map(StreamShard::decode).toList(),
        fields.nested(CURSOR).stream().map(FeedCursor::decode).toList());
  }
}
