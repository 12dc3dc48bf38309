package dev.partita.replication.ratis.comparison;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class ComparisonScheduleTest {
  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long SIX_HOURS = 360 * MINUTE;

  private final ComparisonSchedule schedule = new ComparisonSchedule(0);

  private void assertDueAt(long nanos) {
    assertFalse(schedule.isDue(nanos - 1));
    assertTrue(schedule.isDue(nanos));
  }

  @Test
  void aMinuteAfterTheStartAndThenEverySixHours() {
    assertDueAt(MINUTE);
    schedule.completed(2 * MINUTE);
    schedule.attempted(MINUTE, 2 * MINUTE);
    assertDueAt(2 * MINUTE + SIX_HOURS);
  }

  @Test
  void aMissingReplicaIsAwaitedEachMinuteForSixHours() {
    for (long now = MINUTE; now < MINUTE + SIX_HOURS; now += MINUTE) {
      assertDueAt(now);
      assertTrue(schedule.needsAll(now));
      schedule.attempted(now, now);
    }
    long overdue = MINUTE + SIX_HOURS;
    assertFalse(schedule.needsAll(overdue));
    schedule.attempted(overdue, overdue);
    assertTrue(schedule.needsAll(overdue + MINUTE));
  }

  @Test
  void longAttemptsThatFailBackOff() {
    schedule.attempted(MINUTE, 10 * MINUTE);
    assertDueAt(12 * MINUTE);
    schedule.attempted(12 * MINUTE, 20 * MINUTE);
    assertDueAt(24 * MINUTE);
  }
}
