package dev.partita.engine.group;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.capacity.PartitionMeter;
import dev.partita.engine.change.ChangeLogState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A partition as of the last applied entry. The writer changes it, any thread may read. */
final class PartitionState {
  final PartitionDescriptor descriptor;

  volatile PartitionCounters counters;
  volatile ChangeLogState changeLog;

  /**
   * The last sequence that the global indexes hold. May be ahead of the stored state of the change
   * log, which is written only now and then.
   */
  private final AtomicLong indexedThrough;

  /**
   * Grows before items are deleted. So if two reads find no item, and this is the same before the
   * first as after the second, there was none in between.
   */
  final AtomicLong deletions = new AtomicLong();

  /** Bytes of the change records written since the start that the indexes have not taken. */
  final AtomicLong indexBacklogBytes = new AtomicLong();

  /** Of a partition of a global index: how far it has applied the changes of each source. */
  final Map<PartitionId, IndexMark> indexMarks = new ConcurrentHashMap<>();

  /** What is being counted for a split; used by the writer only. */
  @Nullable UpperPart upper;

  /** Until then it takes no changes, so that its indexes catch up and it can be split. */
  private volatile long closedUntilNanos;

  private volatile boolean isClosed;

  private final Capacities capacities;

  /** That of this node, whoever leads; null while the partition is not used. */
  private volatile @Nullable PartitionMeter meter;

  /** The group's, see {@link GroupState#newExpiries}. */
  private final Map<PartitionId, Long> newExpiries;

  PartitionState(
      PartitionDescriptor descriptor,
      PartitionCounters counters,
      ChangeLogState changeLog,
      Map<PartitionId, Long> newExpiries,
      Capacities capacities) {
    this.descriptor = descriptor;
    this.counters = counters;
    this.changeLog = changeLog;
    this.indexedThrough = new AtomicLong(changeLog.indexedThrough());
    this.newExpiries = newExpiries;
    this.capacities = capacities;
  }

  /** What the partition may use, and what it has used on this node. */
  PartitionMeter meter() {
    PartitionMeter present = meter;
    if (present == null) {
      present = capacities.partition(descriptor.tableId(), descriptor.id().value());
      meter = present;
    }
    return present;
  }

  /** Lets no item change for a moment. */
  void close(long forNanos) {
    closedUntilNanos = capacities.nanos() + forNanos;
    isClosed = true;
  }

  /** Whether clients have to try again soon. */
  boolean isClosed() {
    if (isClosed && capacities.nanos() - closedUntilNanos >= 0) {
      isClosed = false;
    }
    return isClosed;
  }

  long indexedThrough() {
    return indexedThrough.get();
  }

  /** The global indexes hold all changes up to a sequence. Never goes back. */
  void indexed(long throughSequence) {
    indexedThrough.accumulateAndGet(throughSequence, Math::max);
  }

  /** An item was written that expires at this second since 1970. */
  void expires(long second) {
    newExpiries.merge(descriptor.id(), second, Math::min);
  }

  /** Whether more changes wait for the global indexes than may. */
  boolean isIndexBacklogFull(GroupLimits limits) {
    return descriptor.schema().changes().globalIndexes()
        && (counters.lastSequence() - indexedThrough() > limits.indexBacklogMax()
            || indexBacklogBytes.get() > limits.indexBacklogBytesMax());
  }
}
