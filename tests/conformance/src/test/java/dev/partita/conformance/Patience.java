package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Waits for asynchronous work of a server, such as updating an index. */
public final class Patience {
  /** Only ends a test that hangs; even on a busy machine a working server needs far less. */
  public static final Duration MAX = Duration.ofSeconds(Long.getLong("partita.patience", 300));

  private static final long PAUSE_MILLIS = 10;
  private static final long PAUSE_MILLIS_MAX = 100;

  private Patience() {}

  /**
   * Waits until {@code holds} returns true.
   *
   * @param what the failure message if that never happens
   */
  public static void await(String what, BooleanSupplier holds) {
    await(() -> what, holds);
  }

  /**
   * Waits until {@code holds} returns true.
   *
   * @param what the failure message if that never happens, made then
   */
  public static void await(Supplier<String> what, BooleanSupplier holds) {
    long start = System.nanoTime();
    while (!holds.getAsBoolean()) {
      assertTrue(System.nanoTime() - start < MAX.toNanos(), () -> "waited in vain: " + what.get());
      // Polling takes processor time from the servers, so a long wait polls less often.
      long waitedMillis = Duration.ofNanos(System.nanoTime() - start).toMillis();
      sleep(Math.clamp(waitedMillis / 20, PAUSE_MILLIS, PAUSE_MILLIS_MAX));
    }
  }

  /**
   * Waits until {@code attempt} returns a value, and returns it.
   *
   * @param what the failure message if that never happens
   */
  public static <T> T awaitValue(Supplier<String> what, Supplier<Optional<T>> attempt) {
    AtomicReference<Optional<T>> last = new AtomicReference<>();
    await(
        what,
        () -> {
          last.set(attempt.get());
          return last.get().isPresent();
        });
    return last.get().orElseThrow();
  }

  /**
   * Checks a condition that holds only for a limited time. On a busy machine the check may come too
   * late and prove nothing; then it is repeated.
   *
   * @param length how long the condition holds at least, from the beginning of {@code look}
   * @param prepare creates what the next check needs
   * @param look starts something and asserts what must hold meanwhile
   * @return the result of {@code prepare} for the check that was in time
   */
  public static <T> T inTime(Duration length, Supplier<T> prepare, Consumer<T> look) {
    long first = System.nanoTime();
    while (true) {
      T prepared = prepare.get();
      long start = System.nanoTime();
      try {
        look.accept(prepared);
        return prepared;
      } catch (AssertionError | RuntimeException failed) {
        long now = System.nanoTime();
        if (now - start < length.toNanos() || now - first > MAX.toNanos()) {
          throw failed;
        }
      }
    }
  }

  /** Waits for a moment before something is tried again. */
  public static void pause() {
    sleep(PAUSE_MILLIS);
  }

  private static void sleep(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }
}
