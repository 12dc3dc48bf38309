package dev.partita.engine.group;

import dev.partita.base.Bytes;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Snapshot;
import dev.partita.storage.format.Envelope;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts what of a partition lies from a key on, exactly, while the partition is written: a split
 * must know it, and there may be millions of items. Another thread counts a snapshot, and the
 * writer adds all changes after that snapshot. Only {@link #count} runs beside the writer.
 */
final class UpperPart {
  /** A count is cancelled, or notices that the store is closing, only between two cursors. */
  private static final int CURSOR_BYTES_MAX = 4 << 20;

  private final Bytes cut;
  private final byte[] end;
  private final boolean hasRows;

  /** The changes since the snapshot, and its content too once that is {@link #isCounted}. */
  private final Counts counts = new Counts();

  private final CompletableFuture<Counts> ofSnapshot = new CompletableFuture<>();
  private boolean isCounted;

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
    this.hasRows = !partition.schema().localIndexes().isEmpty();
  }

  /** Whether it is of use for a split at a key. */
  boolean serves(Bytes key) {
    return cut.equals(key) && !ofSnapshot.isCancelled();
  }

  /** Whether it has the partition's item or local index row at a key. */
  boolean has(byte[] key) {
    return Bytes.wrap(key).compareTo(cut) >= 0;
  }

  /** Adds changes that were applied after the snapshot. */
  void changed(Counts changes) {
    counts.add(changes);
  }

  /** Takes the place of {@link #count} for a partition without items. */
  void countNothing() {
    ofSnapshot.complete(new Counts());
  }

  /** Stops the count soon. */
  void cancel() {
    ofSnapshot.cancel(false);
  }

  /** Counts a snapshot and closes it. Gives up once {@code isOver}. */
  void count(Snapshot snapshot, BooleanSupplier isOver) {
    Counts found = new Counts();
    try (snapshot) {
      count(snapshot, ColumnFamily.ITEMS, isOver, (_, size) -> found.item(1, size));
      if (hasRows) {
        count(
            snapshot,
            ColumnFamily.LOCAL_INDEX_ROWS,
            isOver,
            (key, size) -> found.row(key[ItemKeyFormat.sortKeyOffset(key)], 1, size));
      }
    } catch (RuntimeException failure) {
      ofSnapshot.completeExceptionally(failure);
    }
    ofSnapshot.complete(found);
  }

  private void count(
      Snapshot snapshot,
      ColumnFamily family,
      BooleanSupplier isOver,
      ObjIntConsumer<byte[]> counter) {
    byte[] from = cut.array();
    while (from != null) {
      if (ofSnapshot.isCancelled() || isOver.getAsBoolean()) {
        throw new CancellationException();
      }
      from = countSome(snapshot, family, from, counter);
    }
  }

  /** Returns the first key that is not counted; null after the last. */
  private byte @Nullable [] countSome(
      Snapshot snapshot, ColumnFamily family, byte[] from, ObjIntConsumer<byte[]> counter) {
    long bytes = 0;
    try (Cursor cursor = snapshot.uncachedCursor(family, from, end)) {
      for (; cursor.isValid(); cursor.next()) {
        byte[] key = cursor.key();
        if (bytes >= CURSOR_BYTES_MAX) {
          return key;
        }
        byte[] value = cursor.value();
        bytes += key.length + value.length;
        counter.accept(key, Envelope.open(key, value).itemSize());
      }
    }
    return null;
  }

  /** Whether everything is counted. Throws what the count has met, such as damage. */
  boolean isCounted() {
    switch (ofSnapshot.state()) {
      case RUNNING, CANCELLED -> {}
      case FAILED -> throw (RuntimeException) ofSnapshot.exceptionNow();
      case SUCCESS -> {
        if (!isCounted) {
          isCounted = true;
          counts.add(ofSnapshot.resultNow());
        }
      }
    }
    return isCounted;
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
