package dev.partita.engine.simulation;

import static dev.partita.engine.simulation.PlantedDefectsTest.mustBeFound;

import dev.partita.base.Clock;
import dev.partita.base.ShiftableClock;
import dev.partita.engine.stream.UpkeepSettings;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The simulation finds defects that delete items and stream records early, or never. */
@Tag("slow")
class PlantedAgeingTest {
  @Test
  void anUpkeepThatTrimsWhatIsStillToBeRead() {
    mustBeFound(
        withRetention(Duration.ofSeconds(30)),
        "stream of",
        "TRIMMED_DATA_ACCESS",
        "Shard does not exist");
  }

  @Test
  void anUpkeepThatTrimsAnHourEarly() {
    mustBeFound(withRetention(Duration.ofHours(23)), "records stay for a day");
  }

  private static Parts withRetention(Duration retention) {
    return new Parts() {
      @Override
      UpkeepSettings upkeep(UpkeepSettings settings) {
        return new UpkeepSettings(settings.pollInterval(), retention, settings.shardLifetime());
      }
    };
  }

  @Test
  void aSweeperWhoseClockIsFast() {
    mustBeFound(
        new Parts() {
          @Override
          Clock expiryClock(Clock serviceClock) {
            ShiftableClock fast = new ShiftableClock(serviceClock);
            fast.shift(Duration.ofSeconds(3));
            return fast;
          }
        },
        "deleted before its time");
  }

  /** As if it waited forever for a step of the clock to be confirmed. */
  @Test
  void aSweeperWhoseTimeStandsStill() {
    mustBeFound(
        new Parts() {
          @Override
          Clock expiryClock(Clock serviceClock) {
            long start = serviceClock.expiryMillis();
            return new Clock() {
              @Override
              public long expiryMillis() {
                return start;
              }

              @Override
              public long wallMillis() {
                return serviceClock.wallMillis();
              }

              @Override
              public long monotonicNanos() {
                return serviceClock.monotonicNanos();
              }
            };
          }
        },
        "waited in vain for items to expire");
  }
}
