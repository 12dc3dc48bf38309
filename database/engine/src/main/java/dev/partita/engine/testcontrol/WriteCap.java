package dev.partita.engine.testcontrol;

import dev.partita.base.Clock;
import dev.partita.base.Scheduler;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Limits the commands per second that all leaders on this node log together, as a small machine
 * would. Writes wait; none is rejected. Thread-safe.
 */
public final class WriteCap {
  private static final long NANOS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);

  /** A paused writer notices this soon that the cap was lifted. */
  private static final long PAUSE_MILLIS_MAX = 100;

  private final Clock clock;
  private final Scheduler scheduler;

  /** When the commands logged so far have been paid for. */
  private final AtomicLong paidNanos = new AtomicLong();

  private final AtomicLong busyNanos = new AtomicLong();
  private volatile int perSecond;

  WriteCap(Clock clock, Scheduler scheduler) {
    this.clock = clock;
    this.scheduler = scheduler;
  }

  /** Sets the cap; 0 lifts it. */
  public void set(int commandsPerSecond) {
    paidNanos.set(clock.monotonicNanos());
    perSecond = commandsPerSecond;
  }

  /** The cap; 0 if there is none. */
  public int perSecond() {
    return perSecond;
  }

  /** The total time that the imitated machine would have needed for the capped commands. */
  public long busyNanos() {
    return busyNanos.get();
  }

  /** Wraps the executor of one group's writer. */
  public Paced pace(Executor writer) {
    return new Paced(writer);
  }

  /** Delays each step of a writer until the node has paid for what that writer has logged. */
  public final class Paced implements Executor {
    private final Executor writer;
    private final AtomicLong charged = new AtomicLong();
    private volatile LongSupplier logged = () -> 0;

    private Paced(Executor writer) {
      this.writer = writer;
    }

    /** Names the counter of the group's logged commands, which exists only after its executor. */
    public void follow(LongSupplier loggedCommands) {
      logged = loggedCommands;
    }

    @Override
    public void execute(Runnable step) {
      long total = logged.getAsLong();
      long commands = total - charged.getAndAccumulate(total, Math::max);
      int cap = perSecond;
      if (cap == 0 || commands <= 0) {
        writer.execute(step);
        return;
      }
      long now = clock.monotonicNanos();
      long cost = commands * NANOS_PER_SECOND / cap;
      busyNanos.addAndGet(cost);
      runAt(paidNanos.updateAndGet(paid -> (paid - now > 0 ? paid : now) + cost), step);
    }

    private void runAt(long dueNanos, Runnable step) {
      long millis = TimeUnit.NANOSECONDS.toMillis(dueNanos - clock.monotonicNanos());
      if (millis <= 0 || perSecond == 0) {
        writer.execute(step);
      } else {
        scheduler.schedule(() -> runAt(dueNanos, step), Math.min(millis, PAUSE_MILLIS_MAX));
      }
    }
  }
}
