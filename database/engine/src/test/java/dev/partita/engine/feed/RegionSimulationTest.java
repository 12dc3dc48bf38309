package dev.partita.engine.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  /** A defect may have several symptoms; some seed must show the one of its guarantee. */
  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "NO_TIE_BREAK, 'Error: item '",
    "TOMBSTONES_DROPPED_EARLY, 'Error: item '",
    "TOMBSTONES_LOST, is deleted",
    "TOMBSTONES_LOST, the changes have a write that lost",
    "TIME_FORGOTTEN, a write beats what it replaces",
    "EXPIRY_AS_DELETE, lives",
    "CONFIRMS_UNREAD_CHANGES, the changes have a gap"
  })
  void aPlantedDefectIsCaught(RegionSimulation.Defect defect, String symptom) throws IOException {
    for (long seed = 1; seed <= 200; seed++) {
      try {
        new RegionSimulation(seed, defect).run();
      } catch (AssertionError caught) {
        if (String.valueOf(caught.getMessage()).contains(symptom)) {
          new RegionSimulation(seed, RegionSimulation.Defect.NONE).run();
          return;
        }
      }
    }
    fail("not found");
  }
}
