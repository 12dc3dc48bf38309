package dev.partita.engine.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimeLeftTest {
  private static final long SECOND = 1_000_000_000;
  private final TimeLeft resumed = new TimeLeft(-SECOND, 500);

  @Test
  void onlyItemsSinceTheResumptionDetermineTheRate() {
    assertEquals(Optional.of(Duration.ofSeconds(8)), resumed.estimate(SECOND, 600, 1_000));
    assertEquals(Optional.of(Duration.ofSeconds(1)), resumed.estimate(SECOND, 999, 1_000));
  }

  @Test
  void thereIsNoEstimateWithoutProgressOrKnownItems() {
    assertEquals(Optional.empty(), resumed.estimate(SECOND, 500, 1_000));
    assertEquals(Optional.empty(), resumed.estimate(SECOND, 600, 0));
    assertEquals(Optional.empty(), resumed.estimate(SECOND, 1_000, 1_000));
  }
}
