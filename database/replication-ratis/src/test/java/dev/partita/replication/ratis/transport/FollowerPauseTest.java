package dev.partita.replication.ratis.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.replication.ratis.transport.FollowerPause.Indexes;
import java.util.ArrayDeque;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class FollowerPauseTest {
  private final ArrayDeque<Runnable> timers = new ArrayDeque<>();
  private int intervals;
  private int ends;

  /** The length of a pause, given the indexes after each interval. */
  private int length(IntFunction<Indexes> indexes) {
    FollowerPause pause =
        new FollowerPause(timers::add, () -> indexes.apply(intervals), () -> ends++);
    for (intervals = 0, pause.start(); !timers.isEmpty(); ) {
      assertTrue(pause.isActive());
      pause.start();
      assertEquals(1, timers.size());
      intervals++;
      timers.remove().run();
    }
    assertFalse(pause.isActive());
    assertEquals(1, ends);
    return intervals;
  }

  @Test
  void aPauseBesideSlowRoundsEndsAtItsLimit() {
    assertEquals(FollowerPause.INTERVALS_MAX, length(time -> new Indexes(time / 2, time / 2, 0)));
  }

  @Test
  void aPauseEndsOnceEnoughEntriesWait() {
    int step = FollowerPause.ENTRIES_ENOUGH / 2;
    assertEquals(2, length(time -> new Indexes((long) step * time, (long) step * time, 0)));
  }

  @Test
  void aPauseEndsIfAnEntryStaysUncommittedForAnInterval() {
    assertEquals(3, length(time -> new Indexes(Math.min(time, 2), 1, 0)));
  }

  @Test
  void aPauseEndsWithTheLog() {
    assertEquals(
        1,
        length(_ -> {
          throw new IllegalStateException("closed");
        }));
  }
}
