package dev.partita.engine.group;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The counts of a partition as a batch changes them. */
final class CountersDraft {
  private long itemCount;
  private long itemBytes;
  private long lastSequence;
  private final List<LocalIndexCounters> localIndexes;

  /** What is being counted apart for a split; null for nothing. */
  private final @Nullable UpperPart upper;

  private UpperPart.@Nullable Counts upperChanges;

  CountersDraft(PartitionState partition) {
    this(partition.counters, partition.upper);
  }

  CountersDraft(PartitionCounters counters) {
    this(counters, null);
  }

  CountersDraft(PartitionCounters counters, @Nullable UpperPart upper) {
    this.upper = upper;
    this.itemCount = counters.itemCount();
    this.itemBytes = counters.itemBytes();
    this.lastSequence = counters.lastSequence();
    this.localIndexes = new ArrayList<>(counters.localIndexes());
  }

  /** Counts a change of the item at a storage key and returns its sequence. */
  long change(byte[] key, int items, long bytes) {
    if (upper != null && upper.has(key)) {
      upperChanges().item(items, bytes);
    }
    itemCount += items;
    itemBytes += bytes;
    return ++lastSequence;
  }

  long lastSequence() {
    return lastSequence;
  }

  void raiseSequence(long sequence) {
    lastSequence = Math.max(lastSequence, sequence);
  }

  private UpperPart.Counts upperChanges() {
    UpperPart.Counts changes = upperChanges;
    if (changes == null) {
      changes = new UpperPart.Counts();
      upperChanges = changes;
    }
    return changes;
  }

  /** Counts a change of the row of a local index at a storage key. */
  void changeLocalIndex(byte[] key, int number, int rows, long bytes) {
    if (upper != null && upper.has(key)) {
      upperChanges().row(number, rows, bytes);
    }
    for (int place = 0; place < localIndexes.size(); place++) {
      LocalIndexCounters present = localIndexes.get(place);
      if (present.number() == number) {
        localIndexes.set(
            place,
            new LocalIndexCounters(number, present.rowCount() + rows, present.rowBytes() + bytes));
        return;
      }
    }
    localIndexes.add(new LocalIndexCounters(number, rows, bytes));
  }

  /** The batch is applied. */
  void applied() {
    if (upper != null && upperChanges != null) {
      upper.changed(upperChanges);
    }
  }

  PartitionCounters counters() {
    return new PartitionCounters(itemCount, itemBytes, lastSequence, List.copyOf(localIndexes));
  }
}
