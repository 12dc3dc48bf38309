package dev.partita.client;

import static dev.partita.base.retry.Backoff.delay;
import static dev.partita.base.retry.Backoff.withJitter;

import dev.partita.base.RandomSource;
import java.time.Duration;

/**
 * Pauses between attempts. The pause doubles with each attempt up to a limit, and a random part of
 * up to half is taken off, so that clients that failed together do not all return together. Not
 * thread-safe.
 */
public final class Backoff {
  private final Duration first;
  private final Duration max;
  private final RandomSource random;
  private int attempts;

  /** Starts with the pause {@code first}. */
  public Backoff(Duration first, Duration max, RandomSource random) {
    this.first = first;
    this.max = max;
    this.random = random;
  }

  /** Returns the next pause. */
  public Duration next() {
    long nanos = delay(first.toNanos(), max.toNanos(), attempts++);
    return Duration.ofNanos(withJitter(nanos, random));
  }

  /** The number of pauses since the last success. */
  public int attempts() {
    return attempts;
  }

  /** Starts again with the first pause, after a success. */
  public void reset() {
    attempts = 0;
  }
}
