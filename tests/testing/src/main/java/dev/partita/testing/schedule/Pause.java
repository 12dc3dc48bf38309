package dev.partita.testing.schedule;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Holds the threads that reach certain points, until it is closed. */
public final class Pause implements AutoCloseable {
  private final @Nullable Object monitor;
  private final Predicate<PausePoint> points;
  private final int threadsMax;
  private final AtomicInteger arrivals = new AtomicInteger();
  private final Semaphore release = new Semaphore(0);

  private Pause(@Nullable Object monitor, Predicate<PausePoint> points, int threadsMax) {
    this.monitor = monitor;
    this.points = points;
    this.threadsMax = threadsMax;
  }

  /**
   * Starts to hold threads.
   *
   * @param points evaluated on the arriving thread
   * @param threadsMax later arrivals pass
   */
  public static Pause at(Predicate<PausePoint> points, int threadsMax) {
    return start(new Pause(null, points, threadsMax));
  }

  /** Like {@link #at}, but only before a block takes this monitor and after it has released it. */
  public static Pause atBoundaryOf(Object monitor, Predicate<PausePoint> points, int threadsMax) {
    return start(new Pause(monitor, points, threadsMax));
  }

  private static Pause start(Pause pause) {
    PausePoints.ACTIVE.add(pause);
    return pause;
  }

  /** Whether a thread has arrived. */
  public boolean isReached() {
    return arrivals.get() > 0;
  }

  void arrive(PausePoint point, @Nullable Object boundaryOf) {
    if ((monitor == null || monitor.equals(boundaryOf))
        && points.test(point)
        && arrivals.getAndIncrement() < threadsMax) {
      // An interrupt does not resume a thread that the operating system has descheduled.
      release.acquireUninterruptibly();
    }
  }

  @Override
  public void close() {
    if (PausePoints.ACTIVE.remove(this)) {
      release.release(threadsMax);
    }
  }
}
