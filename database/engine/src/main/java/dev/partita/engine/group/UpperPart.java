package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.format.Envelope;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts what of a partition lies from a key on, exactly, while the partition is written: a split
 * must know it, and there may be millions of items. Each step counts some more; what changes among
 * those that are counted is added when it is applied. For the group's writer only.
 */
final class UpperPart {
  private static final int KEYS_BETWEEN_LOOKS_AT_CLOCK = 64;

  private final Bytes cut;
  private final byte[] end;

  /** The first item that is not counted yet; null after the last. */
  private byte @Nullable [] nextItem;

  /** The same for rows of local indexes. */
  private byte @Nullable [] nextRow;

  private final Counts counts = new Counts();

  /** Items and rows of local indexes; or changes of their numbers. */
  static final class Counts {
    private long items;
    private long bytes;
    private final Map<Integer, LocalIndexCounters> localIndexes = new HashMap<>();

    void item(long count, long size) {
      items += count;
      bytes += size;
    }

    void row(int index, long count, long size) {
      localIndexes.merge(
          index,
          new LocalIndexCounters(index, count, size),
          (one, other) ->
              new LocalIndexCounters(
                  index, one.rowCount() + other.rowCount(), one.rowBytes() + other.rowBytes()));
    }

    void add(Counts other) {
      item(other.items, other.bytes);
      other.localIndexes.forEach((index, of) -> row(index, of.rowCount(), of.rowBytes()));
    }
  }

  /** The part of {@code partition} from the storage key {@code cut} on; nothing is counted yet. */
  UpperPart(PartitionDescriptor partition, Bytes cut) {
    this.cut = cut;
    this.end = partition.range().end().array();
    this.nextItem = cut.array();
    this.nextRow = partition.schema().localIndexes().isEmpty() ? null : cut.array();
  }

  boolean beginsAt(Bytes key) {
    return cut.equals(key);
  }

  /** Whether a change of the item at a key changes what is counted already. */
  boolean hasItem(byte[] key) {
    return isBetween(key, nextItem);
  }

  /** Whether a change of the local index row at a key changes what is counted already. */
  boolean hasRow(byte[] key) {
    return isBetween(key, nextRow);
  }

  private boolean isBetween(byte[] key, byte @Nullable [] next) {
    Bytes wrapped = Bytes.wrap(key);
    return wrapped.compareTo(cut) >= 0 && (next == null || wrapped.compareTo(Bytes.wrap(next)) < 0);
  }

  /** Adds what has changed among the counted. */
  void changed(Counts changes) {
    counts.add(changes);
  }

  /**
   * Counts on for some time.
   *
   * @return whether everything is counted
   */
  boolean count(KeyValueStore store, Clock clock, long nanosMax) {
    long until = clock.monotonicNanos() + nanosMax;
    if (nextItem != null) {
      nextItem =
          count(
              store, ColumnFamily.ITEMS, nextItem, clock, until, (_, size) -> counts.item(1, size));
    }
    if (nextItem == null && nextRow != null) {
      nextRow =
          count(
              store,
              ColumnFamily.LOCAL_INDEX_ROWS,
              nextRow,
              clock,
              until,
              (key, size) -> counts.row(key[ItemKeyFormat.sortKeyOffset(key)], 1, size));
    }
    return nextItem == null && nextRow == null;
  }

  @FunctionalInterface
  private interface Counter {
    void count(byte[] key, int size);
  }

  /** Returns the first key that is not counted; null after the last. */
  private byte @Nullable [] count(
      KeyValueStore store,
      ColumnFamily family,
      byte[] from,
      Clock clock,
      long until,
      Counter counter) {
    int counted = 0;
    try (Cursor cursor = store.cursor(family, from, end, Direction.FORWARD)) {
      for (; cursor.isValid(); cursor.next()) {
        if (++counted % KEYS_BETWEEN_LOOKS_AT_CLOCK == 0 && clock.monotonicNanos() - until >= 0) {
          return cursor.key();
        }
        byte[] key = cursor.key();
        counter.count(key, Envelope.open(key, cursor.value()).itemSize());
      }
    }
    return null;
  }

  /** The counts of this part, once everything is counted. */
  PartitionCounters upper(long lastSequence) {
    return new PartitionCounters(
        counts.items, counts.bytes, lastSequence, List.copyOf(counts.localIndexes.values()));
  }

  /** The counts of the other part. */
  PartitionCounters lower(PartitionCounters whole, long lastSequence) {
    List<LocalIndexCounters> localIndexes = new ArrayList<>();
    for (LocalIndexCounters all : whole.localIndexes()) {
      LocalIndexCounters here =
          counts.localIndexes.getOrDefault(
              all.number(), new LocalIndexCounters(all.number(), 0, 0));
      localIndexes.add(
          new LocalIndexCounters(
              all.number(), all.rowCount() - here.rowCount(), all.rowBytes() - here.rowBytes()));
    }
    return new PartitionCounters(
        whole.itemCount() - counts.items,
        whole.itemBytes() - counts.bytes,
        lastSequence,
        localIndexes);
  }
}
