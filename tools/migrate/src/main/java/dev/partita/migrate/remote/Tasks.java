package dev.partita.migrate.remote;

import dev.partita.migrate.state.StateDirectory;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Runs blocking work concurrently. */
public final class Tasks {
  private Tasks() {}

  /** Work without a result. */
  @FunctionalInterface
  public interface Task {
    /** Does the work. */
    void run() throws IOException, InterruptedException;
  }

  /** Runs all tasks and returns when all have ended. The first failure interrupts the others. */
  public static void runAll(List<Task> tasks) throws IOException, InterruptedException {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        CompletionService<Boolean> ended = new ExecutorCompletionService<>(threads);
        for (Task task : tasks) {
          var _ =
              ended.submit(() -> {
                task.run();
                return true;
              });
        }
        for (int count = 0; count < tasks.size(); count++) {
          ended.take().get();
        }
      } catch (ExecutionException failed) {
        switch (failed.getCause()) {
          case IOException cause -> throw cause;
          case InterruptedException cause -> throw cause;
          case Error cause -> throw cause;
          case null, default -> throw new IllegalStateException(failed.getCause());
        }
      } finally {
        threads.shutdownNow();
      }
    }
  }

  /** Runs a task while it holds a permit. */
  public static void within(Semaphore permits, Task task) throws IOException, InterruptedException {
    permits.acquire();
    try {
      task.run();
    } finally {
      permits.release();
    }
  }

  /** Runs a task, and {@code reminder} at intervals until it ends. */
  public static void runBeside(Task task, Duration interval, Runnable reminder)
      throws IOException, InterruptedException {
    CountDownLatch ended = new CountDownLatch(1);
    runAll(
        List.of(
            () -> {
              task.run();
              ended.countDown();
            },
            () -> {
              while (!ended.await(interval.toNanos(), TimeUnit.NANOSECONDS)) {
                reminder.run();
              }
            }));
  }

  /** The failure of a task, with a message for the user. */
  public static IOException explain(Throwable failure) {
    return switch (failure) {
      case FileSystemException file ->
          StateDirectory.writeFailure(Path.of(String.valueOf(file.getFile())), file);
      case IOException explained -> explained;
      case OutOfMemoryError _ ->
          new IOException(
              "out of memory; resume with a lower --parallel or a larger heap", failure);
      default ->
          new IOException("unexpected failure: " + failure + "; run the command again", failure);
    };
  }
}
