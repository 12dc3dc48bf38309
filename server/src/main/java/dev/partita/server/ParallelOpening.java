package dev.partita.server;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/** Opens several groups at once. */
final class ParallelOpening {
  /** Opening also waits for the disk, so even a small machine gains from a few threads. */
  private static final int THREADS_MIN = 4;

  private static final int THREADS_MAX = 16;

  private ParallelOpening() {}

  /**
   * Runs {@code open} concurrently, and {@code finish} in order on the caller's thread. Throws the
   * failure of the first group that has one, but only when nothing is being opened any more, so
   * that the caller can close everything.
   */
  static <O, R> List<R> open(
      List<Integer> ids, IntFunction<O> open, BiFunction<Integer, O, R> finish) {
    if (ids.size() < 2) {
      return ids.stream().map(id -> finish.apply(id, open.apply(id))).toList();
    }
    int threads = Math.clamp(Runtime.getRuntime().availableProcessors(), THREADS_MIN, THREADS_MAX);
    try (ExecutorService pool =
        Executors.newFixedThreadPool(
            threads, Thread.ofPlatform().name("open-group-", 0).daemon(false).factory())) {
      List<CompletableFuture<O>> opening =
          ids.stream()
              .map(id -> CompletableFuture.supplyAsync(() -> open.apply(id), pool))
              .toList();
      try {
        List<R> finished = new ArrayList<>();
        for (int index = 0; index < ids.size(); index++) {
          finished.add(finish.apply(ids.get(index), result(opening.get(index))));
        }
        return List.copyOf(finished);
      } finally {
        // Groups that have not begun are skipped.
        opening.forEach(group -> group.cancel(false));
      }
    }
  }

  private static <O> O result(CompletableFuture<O> opening) {
    try {
      return opening.join();
    } catch (CompletionException failed) {
      if (failed.getCause() instanceof Error error) {
        throw error;
      }
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }
}
