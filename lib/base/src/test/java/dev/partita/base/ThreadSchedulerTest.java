package dev.partita.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ThreadSchedulerTest {
  @Test
  void failuresOfStepsAreReportedAndLaterStepsRun() {
    List<Throwable> reported = new CopyOnWriteArrayList<>();
    RuntimeException broken = new InvariantBrokenException("executed");
    Error error = new AssertionError("scheduled");
    CompletableFuture<Boolean> done = new CompletableFuture<>();

    try (ThreadScheduler scheduler = new ThreadScheduler("test", 1)) {
      scheduler.execute(() ->
          Thread.currentThread()
              .setUncaughtExceptionHandler((_, failure) -> reported.add(failure)));
      scheduler.execute(() -> {
        throw broken;
      });
      scheduler.schedule(
          () -> {
            throw error;
          },
          1);
      scheduler.schedule(() -> done.complete(true), 1);
      done.join();
    }

    assertEquals(List.of(broken, error), reported);
  }
}
