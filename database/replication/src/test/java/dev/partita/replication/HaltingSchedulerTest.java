package dev.partita.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.InvariantBrokenException;
import dev.partita.base.ThreadScheduler;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class HaltingSchedulerTest {
  private static Runnable throwing(RuntimeException failure) {
    return () -> {
      throw failure;
    };
  }

  @Test
  void onlyABrokenInvariantOfTheNodeItselfHalts() {
    List<Throwable> fatal = new CopyOnWriteArrayList<>();
    RuntimeException broken = new InvariantBrokenException("own");
    CompletableFuture<Boolean> done = new CompletableFuture<>();

    try (ThreadScheduler scheduler =
        BrokenInvariants.scheduler("test", 1, (_, cause) -> fatal.add(cause))) {
      scheduler.execute(throwing(new IllegalStateException("another defect")));
      BrokenInvariants.withoutHalts(scheduler)
          .execute(throwing(new InvariantBrokenException("malformed reply")));
      scheduler.execute(throwing(new IllegalStateException(broken)));
      scheduler.execute(() -> done.complete(true));
      done.join();
    }

    assertEquals(List.of(broken), fatal);
  }
}
