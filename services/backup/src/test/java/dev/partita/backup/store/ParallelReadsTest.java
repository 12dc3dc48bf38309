package dev.partita.backup.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.job.PermanentFailure;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParallelReadsTest {
  private static final List<Integer> INPUTS = IntStream.range(0, 200).boxed().toList();
  private final ParallelReads reads = new ParallelReads();

  @Test
  void callersShareTheLimitAndGetTheirResultsInOrder() throws Exception {
    AtomicInteger running = new AtomicInteger();
    AtomicInteger peak = new AtomicInteger();
    CompletableFuture<Boolean> saturated = new CompletableFuture<>();
    ParallelReads.Read<Integer, Integer> read =
        input -> {
          if (peak.accumulateAndGet(running.incrementAndGet(), Math::max)
              >= ParallelReads.THREADS) {
            saturated.complete(true);
          }
          saturated.join();
          LockSupport.parkNanos(input % 7 * 200_000L);
          running.decrementAndGet();
          return input;
        };
    Callable<List<Integer>> caller = () -> reads.map(INPUTS, read);
    try (ExecutorService callers = Executors.newCachedThreadPool()) {
      for (Future<List<Integer>> results : callers.invokeAll(Collections.nCopies(4, caller))) {
        assertEquals(INPUTS, results.get());
      }
    }
    assertEquals(ParallelReads.THREADS, peak.get());
  }

  @Test
  void theFirstFailureInOrderIsThrownAndEndsTheReading() {
    IOException first = new PermanentFailure("first");
    CompletableFuture<Boolean> laterFailed = new CompletableFuture<>();
    AtomicInteger started = new AtomicInteger();
    ParallelReads.Read<Integer, Integer> read =
        input -> {
          started.incrementAndGet();
          if (input == 3 && laterFailed.join()) {
            throw first;
          } else if (input == 5 && laterFailed.complete(true)) {
            throw new IOException("later");
          }
          return input;
        };
    assertSame(first, assertThrows(IOException.class, () -> reads.map(INPUTS, read)));
    assertTrue(started.get() < INPUTS.size() / 2, started + " reads");
  }
}
