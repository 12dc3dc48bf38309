package dev.partita.engine.capacity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TokenBucketTest {
  private static final long SECOND = 1_000_000_000;
  private static final int BURST = 300;

  /** Where the clock starts does not matter: here it overflows on the way. */
  private final long start = Math.subtractExact(Long.MAX_VALUE, 10 * SECOND);

  @Test
  void oneLargeRequestPassesAndIsRepaidAtTheRefillRate() {
    TokenBucket bucket = new TokenBucket(1, BURST, start);
    assertTrue(bucket.hasTokens(start));
    bucket.take(293, start);
    assertEquals(-292, bucket.balance(start));
    assertFalse(bucket.hasTokens(start + 292 * SECOND));
    assertTrue(bucket.hasTokens(start + 292 * SECOND + 1));
  }

  /** 150 units a second, unused for five minutes, are good for 200 a second over 900 seconds. */
  @Test
  void unusedUnitsAreKeptForFiveMinutes() {
    TokenBucket bucket = new TokenBucket(150, BURST, start);
    long now = start + 600 * SECOND;
    assertEquals(45_000, bucket.balance(now), 0.01);
    int seconds = 0;
    while (bucket.hasTokens(now)) {
      bucket.take(200, now);
      now += SECOND;
      seconds++;
    }
    assertEquals(900, seconds, 5);
  }

  @Test
  void anotherRateKeepsTheBalanceAndTheDebt() {
    TokenBucket bucket = new TokenBucket(10, BURST, start);
    bucket.take(110, start);
    bucket.setRate(100, start);
    assertEquals(-100, bucket.balance(start), 0.01);
    assertTrue(bucket.hasTokens(start + SECOND + 10));
    bucket.setRate(1, start + 6 * SECOND);
    assertEquals(300, bucket.balance(start + 6 * SECOND), 0.01);
  }
}
