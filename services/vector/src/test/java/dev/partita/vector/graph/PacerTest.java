package dev.partita.vector.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Clock;
import org.junit.jupiter.api.Test;

class PacerTest {

  @Test
  void allThreadsTogetherGetAQuarterOfTheProcessors() {
    Pacer pacer = new Pacer(Clock.SYSTEM, () -> true, 2);
    long now = Clock.SYSTEM.monotonicNanos() + 1_000_000;
    assertEquals(100, pacer.charge(100, now));
    assertEquals(300, pacer.charge(100, now));
    // Idle time is not saved up.
    assertEquals(100, pacer.charge(100, now + 1_000_000));
  }
}
