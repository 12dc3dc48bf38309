package dev.partita.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PaceTest {
  private static final long TICK_MILLIS = 500;
  private static final int TICKS_PER_SECOND = 2;
  private static final Object UPLOAD = "upload";

  private final Pace pace = new Pace(Duration.ofSeconds(10), TICK_MILLIS);
  private long tick;
  private long bytes;

  /** Sends at this speed for this long; returns whether the client counts as stalled. */
  private boolean send(long bytesPerSecond, int seconds) {
    boolean stalled = false;
    for (int i = 0; i < seconds * TICKS_PER_SECOND; i++) {
      pace.measure(UPLOAD, bytes, tick);
      stalled |= pace.isStalled();
      bytes += bytesPerSecond / TICKS_PER_SECOND;
      tick++;
    }
    return stalled;
  }

  @Test
  void aMobileClientIsNeitherSlowNorStalled() {
    assertFalse(send(100_000, 60));
    assertFalse(pace.isSlow(UPLOAD));
    assertEquals(100_000, pace.bytesPerSecond());
  }

  @Test
  void whoSendsMuchAndThenStopsIsSlowAfterOneSpanAndStalledAfterTheTimeout() {
    send(16_000_000, 1);
    assertFalse(pace.isSlow(UPLOAD));
    assertFalse(send(0, 6));
    assertTrue(pace.isSlow(UPLOAD));
    assertEquals(0, pace.bytesPerSecond());
    assertTrue(send(0, 10));
  }

  @Test
  void aPauseIsForgiven() {
    for (int i = 0; i < 5; i++) {
      assertFalse(send(100_000, 3));
      assertFalse(send(0, 7));
    }
  }

  @Test
  void aSlowClientThatMovesIsNeverStalled() {
    assertFalse(send(10_000, 100));
    assertTrue(pace.isSlow(UPLOAD));
  }

  @Test
  void theNextTransferBeginsAnew() {
    send(0, 9);
    assertTrue(pace.isSlow(UPLOAD));
    assertFalse(pace.isSlow("next"));
    pace.measure("next", 0, tick);
    assertFalse(pace.isSlow("next"));
    pace.measure(null, 0, tick + 100);
    assertFalse(pace.isStalled());
    assertFalse(pace.isSlow(null));
  }
}
