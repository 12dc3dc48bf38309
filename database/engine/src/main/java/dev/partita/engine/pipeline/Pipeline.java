package dev.partita.engine.pipeline;

import dev.partita.replication.AppendCallback;
import dev.partita.replication.AppendOutcome;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.replication.ReplicationLog;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The batches of one writer whose outcomes are not yet reported. Each was evaluated on top of the
 * earlier ones, so it is applied only if they all are. Callbacks run in the order of the batches,
 * one at a time, and without a lock.
 *
 * <p>Only the writer adds batches and waits. The log may report on any thread.
 *
 * @param <B> the writer's batch
 */
public final class Pipeline<B> {
  /** No batch follows while those in flight hold this much memory. */
  public static final long BYTES_MAX = 1 << 20;

  private static final int BATCHES_MAX = 8;

  private final ReplicationLog log;

  // Guarded by this. A batch stays until its callback has returned.
  private final ArrayDeque<Slot> slots = new ArrayDeque<>();
  private @Nullable Runnable continuation;
  private @Nullable Thread waiter;

  /** The last batch that {@link #begin} returned. Used by the writer only. */
  private @Nullable Slot base;

  private final class Slot {
    final B batch;
    final long bytes;

    /** The position of the log once the batch is applied. */
    final LogPosition position;

    final AppendCallback callback;
    @Nullable AppendOutcome outcome;

    /** The next batch, if it has no entry and so takes its outcome from this one. */
    @Nullable Slot dependent;

    Slot(B batch, long bytes, LogPosition position, AppendCallback callback) {
      this.batch = batch;
      this.bytes = bytes;
      this.position = position;
      this.callback = callback;
    }

    void decide(AppendOutcome decided) {
      outcome = decided;
      if (dependent != null) {
        dependent.decide(inherited(decided));
      }
    }
  }

  public Pipeline(ReplicationLog log) {
    this.log = log;
  }

  /** Begins a batch. Returns the batches on top of which it must be evaluated, newest first. */
  public synchronized List<B> begin() {
    base = slots.peekLast();
    return base == null ? List.of() : slots.reversed().stream().map(slot -> slot.batch).toList();
  }

  /** The position that the entry of the batch that has begun must follow. */
  public LogPosition basePosition() {
    return base == null ? log.position() : base.position;
  }

  /** Appends the entry of the batch that has begun, which holds {@code bytes} of memory. */
  public void append(B batch, long bytes, LogEntry entry, AppendCallback callback) {
    Slot slot = new Slot(batch, bytes, entry.position(), callback);
    Slot previous = add(slot);
    if (previous == null) {
      log.append(entry, outcome -> complete(slot, outcome));
    } else {
      log.appendAfter(previous.position, entry, outcome -> complete(slot, outcome));
    }
  }

  /** The same for a batch that needs no entry. It still waits for the batches that it has read. */
  public void appendNothing(B batch, long bytes, AppendCallback callback) {
    Slot slot = new Slot(batch, bytes, basePosition(), callback);
    Slot previous = add(slot);
    AppendOutcome outcome;
    synchronized (this) {
      if (previous == null) {
        outcome = new AppendOutcome.Applied(slot.position);
      } else if (previous.outcome != null) {
        outcome = inherited(previous.outcome);
      } else {
        previous.dependent = slot;
        return;
      }
    }
    complete(slot, outcome);
  }

  /** Without an entry nothing can have been stored, so a retry is always safe. */
  private static AppendOutcome inherited(AppendOutcome previous) {
    return previous instanceof AppendOutcome.Unknown
        ? new AppendOutcome.NotAppended(AppendOutcome.Reason.NOT_LEADER)
        : previous;
  }

  /** Returns the batch on which the new one was evaluated; it may have completed since. */
  private synchronized @Nullable Slot add(Slot slot) {
    slots.add(slot);
    Slot previous = base;
    base = null;
    return previous;
  }

  /** Whoever decides the oldest batch reports it, and then the later ones that are decided. */
  private void complete(Slot slot, AppendOutcome outcome) {
    Runnable report;
    synchronized (this) {
      slot.decide(outcome);
      report = slot.equals(slots.peekFirst()) ? reportOfFirst() : null;
    }
    while (report != null) {
      report.run();
      Runnable resumed;
      synchronized (this) {
        slots.removeFirst();
        report = reportOfFirst();
        resumed = continuation;
        continuation = null;
        if (slots.isEmpty()) {
          LockSupport.unpark(waiter);
        }
      }
      if (resumed != null) {
        resumed.run();
      }
    }
  }

  private @Nullable Runnable reportOfFirst() {
    Slot first = slots.peekFirst();
    AppendOutcome outcome = first == null ? null : first.outcome;
    return first == null || outcome == null ? null : () -> first.callback.appended(outcome);
  }

  /** The number of batches in flight, including one whose callback is running. */
  public synchronized int size() {
    return slots.size();
  }

  /** Whether another batch may follow: the limits allow it, and no batch has failed. */
  public synchronized boolean hasRoom() {
    long bytes = 0;
    for (Slot slot : slots) {
      if (slot.outcome != null && !(slot.outcome instanceof AppendOutcome.Applied)) {
        return false;
      }
      bytes += slot.bytes;
    }
    return slots.size() < BATCHES_MAX && bytes < BYTES_MAX;
  }

  /** Runs {@code step} when the oldest batch has completed; at once if none is in flight. */
  public void afterOldest(Runnable step) {
    synchronized (this) {
      if (!slots.isEmpty()) {
        continuation = step;
        return;
      }
    }
    step.run();
  }

  /** Blocks until no batch is in flight, for at most {@code nanos}. May return early. */
  public void awaitEmpty(long nanos) {
    // Object.wait would round up to whole milliseconds.
    if (nanos > 0 && setWaiter(Thread.currentThread())) {
      LockSupport.parkNanos(nanos);
    }
    var _ = setWaiter(null);
  }

  private synchronized boolean setWaiter(@Nullable Thread thread) {
    waiter = thread;
    return !slots.isEmpty();
  }
}
