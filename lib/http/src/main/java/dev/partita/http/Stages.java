package dev.partita.http;

import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Advances a batch of requests of one event loop stage by stage: all are authenticated, then all
 * are parsed, and so on. The code of a whole request exceeds the processor's instruction cache and
 * branch predictor, but the code of one stage fits.
 *
 * <p>A batch runs with the next {@link FlushBatch}, which limits its size and its delay. The queue
 * is first in, first out, so requests with the same stages keep their order. Not thread-safe.
 */
final class Stages {
  private final FlushBatch flushes;
  private final Queue<Runnable> steps = new ArrayDeque<>();
  private final Runnable runAll = this::runAll;
  private boolean isRunning;

  Stages(FlushBatch flushes) {
    this.flushes = flushes;
  }

  /** Adds the first step of a request. */
  void begin(Runnable step) {
    if (steps.isEmpty() && !isRunning) {
      flushes.add(runAll);
    }
    steps.add(step);
  }

  /** Runs {@code step} after the other steps of the running batch; without one, at once. */
  void proceed(Runnable step) {
    if (isRunning) {
      steps.add(step);
    } else {
      step.run();
    }
  }

  /** Whether a step is running. The flush batch is then about to run too. */
  boolean isRunning() {
    return isRunning;
  }

  private void runAll() {
    isRunning = true;
    try {
      for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
        step.run();
      }
    } finally {
      isRunning = false;
      if (!steps.isEmpty()) {
        flushes.add(runAll);
      }
    }
  }
}
