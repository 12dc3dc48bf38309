package dev.partita.engine.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dpartita.seeds=N} runs N seeds; {@code -Dpartita.seed=N} starts with that one. */
class RegionSimulationTest {
  private static final int SEEDS_DEFAULT = 20;
  private static final int SEEDS = Integer.getInteger("partita.seeds", SEEDS_DEFAULT);
  private static final long FIRST_SEED = Long.getLong("partita.seed", 1);

  @Test
  void everySeedConverges() {
    Set<RegionSimulation.Event> events = EnumSet.noneOf(RegionSimulation.Event.class);
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      RegionSimulation simulation = new RegionSimulation(seed, RegionSimulation.Defect.NONE);
      try {
        simulation.run();
      } catch (AssertionError | IOException | RuntimeException failure) {
        throw new AssertionError("failed with seed " + seed, failure);
      }
      events.addAll(simulation.events);
    }
    if (SEEDS >= SEEDS_DEFAULT) {
      assertEquals(EnumSet.allOf(RegionSimulation.Event.class), events);
    }
  }

  @Test
  @Tag("slow")
  void aMissingTieBreakIsCaught() {
    assertCaught(RegionSimulation.Defect.NO_TIE_BREAK);
  }

  @Test
  @Tag("slow")
  void tombstonesDroppedEarlyAreCaught() {
    assertCaught(RegionSimulation.Defect.TOMBSTONES_DROPPED_EARLY);
  }

  private static void assertCaught(RegionSimulation.Defect defect) {
    AssertionError caught =
        assertThrows(
            AssertionError.class,
            () -> {
              for (long seed = 1; seed <= 200; seed++) {
                new RegionSimulation(seed, defect).run();
              }
            });
    assertTrue(String.valueOf(caught.getMessage()).startsWith("item "), caught::getMessage);
  }
}
