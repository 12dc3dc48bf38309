package dev.partita.conformance.nemesis;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/** Repeats a step on its own thread until it is stopped or the step throws. */
public final class Repeater {
  /** One repetition. */
  public interface Step {
    void run() throws IOException, InterruptedException;
  }

  private final FutureTask<Void> task;
  private volatile boolean isStopped;

  public Repeater(String name, Step step) {
    task =
        new FutureTask<>(() -> {
          while (!isStopped) {
            step.run();
          }
          return null;
        });
    Thread.ofPlatform().daemon().name(name).start(task);
  }

  public boolean hasFailed() {
    return task.state() == Future.State.FAILED;
  }

  /** Starts no further step. */
  public void stop() {
    isStopped = true;
  }

  /** Stops the repeaters and returns whether all have ended. Rethrows the failure of a step. */
  public static boolean finish(List<Repeater> repeaters) {
    repeaters.forEach(Repeater::stop);
    boolean haveEnded = repeaters.stream().allMatch(repeater -> repeater.task.isDone());
    for (Repeater repeater : repeaters) {
      if (repeater.hasFailed()) {
        throw new AssertionError(repeater.task.exceptionNow());
      }
    }
    return haveEnded;
  }
}
