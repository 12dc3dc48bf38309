package dev.partita.engine.globalindex;

import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.task.TaskGroup;
import dev.partita.storage.StoreClosedException;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Releases the held responses of one partition while its indexes are behind, that is, while a
 * change has waited for nearly as long as {@link IndexWait} allows. It samples the change log
 * instead of timing each write, and is idle while the indexes are current. Thread-safe.
 */
final class LagWatch {
  private static final int TICKS_PER_WAIT = 4;

  private final IndexWait wait;
  private final ReplicationGroup group;
  private final PartitionId source;
  private final TaskGroup tasks;
  private final Consumer<Boolean> onChange;

  /** The partition's last sequence at the latest ticks, oldest first; empty while idle. */
  private final ArrayDeque<Long> samples = new ArrayDeque<>(TICKS_PER_WAIT);

  private boolean isBehind;

  /** {@code onChange} receives true when the indexes fall behind, and false when that ends. */
  LagWatch(
      IndexWait wait,
      ReplicationGroup group,
      PartitionId source,
      TaskGroup tasks,
      Consumer<Boolean> onChange) {
    this.wait = wait;
    this.group = group;
    this.source = source;
    this.tasks = tasks;
    this.onChange = onChange;
  }

  /** The partition has a change that its indexes lack. */
  synchronized void start() {
    if (samples.isEmpty()) {
      sample(group.lastSequence(source));
    }
  }

  private void sample(long lastSequence) {
    samples.add(lastSequence);
    wait.timers().schedule(this::tick, Math.ceilDiv(wait.millisMax(), TICKS_PER_WAIT));
  }

  private void tick() {
    if (update()) {
      group.releaseAnswers(source);
    }
  }

  private synchronized boolean update() {
    boolean wasBehind = isBehind;
    long indexed = read(group::indexedThrough);
    long last = read(group::lastSequence);
    isBehind = samples.size() == TICKS_PER_WAIT - 1 && samples.remove() > indexed && last > indexed;
    if (last > indexed) {
      sample(last);
    } else {
      samples.clear();
    }
    if (isBehind != wasBehind) {
      onChange.accept(isBehind);
    }
    return isBehind;
  }

  /** 0 once the leadership is over, which ends the ticks. */
  private long read(ToLongFunction<PartitionId> sequence) {
    try {
      return tasks.isOver() ? 0 : sequence.applyAsLong(source);
    } catch (StoreClosedException replicaRemoved) {
      return 0;
    }
  }
}
