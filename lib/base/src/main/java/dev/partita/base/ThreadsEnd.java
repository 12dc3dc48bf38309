package dev.partita.base;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;

/** Stops thread pools: running and waiting work gets ten seconds to finish. */
public final class ThreadsEnd {
  private static final long SECONDS_MAX = 10;

  private ThreadsEnd() {}

  public static void await(ExecutorService threads) {
    threads.shutdown();
    try {
      if (!threads.awaitTermination(SECONDS_MAX, TimeUnit.SECONDS)) {
        threads.shutdownNow();
      }
    } catch (InterruptedException interrupted) {
      threads.shutdownNow();
      Thread.currentThread().interrupt();
    }
  }
}
