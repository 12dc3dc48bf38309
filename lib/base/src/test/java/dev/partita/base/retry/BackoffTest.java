package dev.partita.base.retry;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigInteger;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
  @Test
  void doublesUpToTheLimit() {
    Backoff backoff = new Backoff(100, 1_000);

    assertArrayEquals(
        new long[] {100, 200, 400, 800, 1_000, 1_000},
        IntStream.range(0, 6).mapToLong(backoff::delayMillis).toArray());
  }

  @Test
  void limitsTheInitialDelay() {
    assertEquals(30, new Backoff(100, 30).delayMillis(0));
  }

  @Test
  void continuesFromThePreviousDelay() {
    Backoff backoff = new Backoff(5, 30);

    assertArrayEquals(
        new long[] {0, 5, 10, 20, 30, 30},
        LongStream.iterate(0, backoff::nextMillis).limit(6).toArray());
    assertEquals(30, backoff.nextMillis(Long.MAX_VALUE));
  }

  @Test
  void jitterGivesEveryDelayFromHalfToAll() {
    SplittableRandom random = new SplittableRandom(1);

    assertArrayEquals(
        new long[] {3, 4, 5, 6, 7},
        LongStream.generate(() -> Backoff.withJitter(7, random::nextLong))
            .limit(200)
            .distinct()
            .sorted()
            .toArray());
  }

  @Test
  void neverOverflows() {
    assertEquals(Long.MAX_VALUE, new Backoff(1, Long.MAX_VALUE).delayMillis(Integer.MAX_VALUE));
    assertEquals(0, new Backoff(0, 10).delayMillis(Integer.MAX_VALUE));
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 5_000; round++) {
      long initial = random.nextLong() >>> random.nextInt(1, Long.SIZE);
      long max = random.nextLong() >>> random.nextInt(1, Long.SIZE);
      int failures = random.nextInt(140);
      BigInteger exact =
          BigInteger.valueOf(initial).shiftLeft(failures).min(BigInteger.valueOf(max));

      assertEquals(
          exact.longValueExact(),
          new Backoff(initial, max).delayMillis(failures),
          "round " + round);
    }
  }

  @Test
  void rejectsNegativeArguments() {
    assertThrows(IllegalArgumentException.class, () -> new Backoff(-1, 1));
    assertThrows(IllegalArgumentException.class, () -> new Backoff(1, -1));
    assertThrows(IllegalArgumentException.class, () -> new Backoff(1, 1).delayMillis(-1));
  }
}
