package dev.partita.triggers;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Waits. Tests replace it, so that they need not wait. */
@FunctionalInterface
interface Pause {

  /** Returns after this time. Interrupted when the consumer stops. */
  void pause(Duration duration) throws InterruptedException;

  /** Blocks the calling thread. */
  Pause REAL =
      duration -> {
        boolean early = new CountDownLatch(1).await(duration.toNanos(), TimeUnit.NANOSECONDS);
        if (early) {
          throw new IllegalStateException("this latch is never counted down");
        }
      };
}
