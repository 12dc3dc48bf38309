package dev.partita.testing.schedule;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Holds the threads that reach certain points, until it is closed. */
public final class Pause implements AutoCloseable {
  private final Predicate<PausePoint> points;
  private final int threadsMax;
  private final AtomicInteger arrivals = new AtomicInteger();
  private final Semaphore release = new Semaphore(0);
  private volatile @Nullable Object monitor;

  private Pause(Predicate<PausePoint> points, int threadsMax) {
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
    Pause pause = new Pause(points, threadsMax);
    PausePoints.ACTIVE.add(pause);
    return pause;
  }

  /** Whether a thread has arrived. */
  public boolean isReached() {
    return arrivals.get() > 0;
  }

  /** The monitor that a held thread is about to take or has just released, if there is one. */
  public @Nullable Object monitor() {
    return monitor;
  }

  void arrive(PausePoint point, @Nullable Object boundaryOf) {
    if (points.test(point) && arrivals.getAndIncrement() < threadsMax) {
      monitor = boundaryOf;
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
