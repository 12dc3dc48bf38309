package dev.partita.engine.capacity;

import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.capacity.Throttle.Limit;
import dev.partita.model.Item;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** What a table or a global index may use, and has used on this node. Thread-safe. */
public final class ResourceMeter {
  private final TableTokens reads = new TableTokens();
  private final TableTokens writes = new TableTokens();
  private final List<PartitionMeter> partitions = new CopyOnWriteArrayList<>();

  /** What partitions have counted that are not here any more. */
  private final UseCounter goneReads = new UseCounter();

  private final UseCounter goneWrites = new UseCounter();

  /** Units used to fill an index. */
  private final DoubleAdder backfilled = new DoubleAdder();

  /** The global indexes of a table. */
  private volatile List<FedIndex> indexes = List.of();

  private volatile @Nullable ToIntFunction<Item> writtenSize;
  private volatile @Nullable VectorUse vectorUse;

  private volatile boolean isEnforced;
  private volatile @Nullable KeyAccesses keyAccesses;

  /** Before this moment some writes would be refused, by the table or by one of its partitions. */
  private volatile long writesScarceUntilNanos;

  ResourceMeter(boolean isEnforced, long nowNanos) {
    this.isEnforced = isEnforced;
    this.writesScarceUntilNanos = nowNanos;
  }

  TableTokens tokens(Access access) {
    return access == Access.READ ? reads : writes;
  }

  /**
   * Changes what may be used.
   *
   * @param unitsPerSecond 0 for as much as the partitions give
   */
  public void allow(Access access, Limit limit, double unitsPerSecond, long nowNanos) {
    tokens(access).allow(limit, unitsPerSecond, nowNanos);
  }

  /** Units a second that may be used; 0 for as much as the partitions give. */
  public double allowed(Access access) {
    return tokens(access).allowed();
  }

  /** Writes to the table need throughput of these global indexes, too. */
  public void feed(List<FedIndex> fed) {
    indexes = List.copyOf(fed);
  }

  /** Sets the size by which a table's writes are charged; null for the size of the item. */
  public void chargeWritesBy(@Nullable ToIntFunction<Item> size) {
    writtenSize = size;
  }

  int writtenSize(Item item, int itemSize) {
    ToIntFunction<Item> size = writtenSize;
    return size == null ? itemSize : size.applyAsInt(item);
  }

  /** Makes this the meter of a vector index, which is charged in bytes. */
  public synchronized void chargeInBytes(int bytesMin) {
    if (vectorUse == null) {
      vectorUse = new VectorUse(bytesMin);
    }
  }

  /** Null unless this is the meter of a vector index. */
  public @Nullable VectorUse vectorUse() {
    return vectorUse;
  }

  /** Whether what exceeds a limit is refused, or only counted. */
  public boolean isEnforced() {
    return isEnforced;
  }

  /** Changes {@link #isEnforced}. */
  public void enforce(boolean enforced) {
    isEnforced = enforced;
  }

  /** Has {@code listener} hear of all accesses from now on; null for nobody. */
  public void watchKeys(@Nullable KeyAccesses listener) {
    keyAccesses = listener;
  }

  @Nullable KeyAccesses keyAccesses() {
    return keyAccesses;
  }

  /** Some writes are refused before this moment. */
  void writesScarceUntil(long nanos) {
    if (nanos - writesScarceUntilNanos > 0) {
      writesScarceUntilNanos = nanos;
    }
  }

  /**
   * Why a change of an item must wait for a global index: that lacks write units, or the partition
   * does that gets the row. Counts it there. Null if the change may go on.
   */
  @Nullable Throttle heldByIndex(
      byte[] itemKey, @Nullable Item before, @Nullable Item after, long nowNanos) {
    for (FedIndex index : indexes) {
      if (index.meter().writesScarceUntilNanos - nowNanos > 0) {
        for (PartitionMeter partition : index.touched(itemKey, before, after)) {
          Limit limit = partition.refuses(Access.WRITE, nowNanos);
          if (limit != null) {
            return new Throttle(Access.WRITE, limit, index.name());
          }
        }
      }
    }
    return null;
  }

  void add(PartitionMeter partition) {
    partitions.add(partition);
  }

  void remove(PartitionMeter partition) {
    if (partitions.remove(partition)) {
      goneReads.add(partition.counter(Access.READ));
      goneWrites.add(partition.counter(Access.WRITE));
    }
  }

  private UseCounter gone(Access access) {
    return access == Access.READ ? goneReads : goneWrites;
  }

  private double sum(Access access, ToDoubleFunction<UseCounter> counted) {
    double sum = counted.applyAsDouble(gone(access));
    for (PartitionMeter partition : partitions) {
      sum += counted.applyAsDouble(partition.counter(access));
    }
    return sum;
  }

  private long count(Access access, ToLongFunction<UseCounter> counted) {
    long sum = counted.applyAsLong(gone(access));
    for (PartitionMeter partition : partitions) {
      sum += counted.applyAsLong(partition.counter(access));
    }
    return sum;
  }

  /** Units used since the start. */
  public double used(Access access) {
    return sum(access, UseCounter::units);
  }

  /**
   * The least and the most units of an access since the last drain; null if there was none.
   *
   * @param drains whether the next call begins anew
   */
  public @Nullable UnitRange range(Access access, boolean drains) {
    UnitRange range = gone(access).range(drains);
    for (PartitionMeter partition : partitions) {
      range = UnitRange.join(range, partition.counter(access).range(drains));
    }
    return range;
  }

  /** Accesses that used them: each item of a batch or transaction, each partition of a page. */
  public long requests(Access access) {
    return count(access, UseCounter::requests);
  }

  /** Accesses since the start that exceeded a limit, whether they were refused or not. */
  public long refusals(Access access, Limit limit) {
    return count(access, counter -> counter.refusals(limit));
  }

  void countBackfill(double units) {
    backfilled.add(units);
  }

  /** Write units that filling the index has used, which {@link #used} does not contain. */
  public double backfilled() {
    return backfilled.sum();
  }

  /** Units used here since the last call, as far as they count against a limit of its own. */
  public double drainTaken(Access access) {
    return tokens(access).drainTaken();
  }

  /** Other nodes have used so much of what all share. */
  public void takeElsewhere(Access access, double units, long nowNanos) {
    long emptyUntil = tokens(access).takeElsewhere(units, nowNanos);
    if (access == Access.WRITE) {
      writesScarceUntil(emptyUntil);
    }
  }
}
