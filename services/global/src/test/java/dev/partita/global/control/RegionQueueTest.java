package dev.partita.global.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.global.control.RegionQueue.Slot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RegionQueueTest {
  private static final int TABLES = 2_500;

  private final RegionQueue queue = new RegionQueue();
  private final List<Slot> slots =
      IntStream.range(0, TABLES).mapToObj(id -> new Slot(id, queue, 1)).toList();
  private long now = 10_000;

  /** Runs the steps of some seconds, and returns what they started. */
  private List<Slot> run(int seconds, Consumer<Slot> work, Consumer<Slot> afterwards) {
    List<Slot> all = new ArrayList<>();
    for (long end = now + seconds * 1_000L; now < end; now += 20) {
      for (Slot slot : queue.start(now)) {
        all.add(slot);
        work.accept(slot);
        queue.ended(slot, now);
        afterwards.accept(slot);
      }
    }
    return all;
  }

  private void rest(Slot slot) {
    queue.rest(slot, /* isTableAtRest= */ true);
  }

  private static void fail(Slot slot) {
    slot.failure = "cut";
  }

  private static void succeed(Slot slot) {
    slot.failure = null;
  }

  @Test
  void allTablesAreExchangedSoonAfterAnOutageAndThenTakeTurnsAgain() {
    slots.forEach(this::rest);
    assertEquals(50, run(10, RegionQueueTest::fail, this::rest).size());

    assertEquals(TABLES, Set.copyOf(run(65, RegionQueueTest::succeed, this::rest)).size());

    assertEquals(50, run(10, RegionQueueTest::succeed, this::rest).size());
  }

  @Test
  void newsAboutOneTableHurriesTheOthers() {
    slots.forEach(this::rest);
    slots.getFirst().hasNews = true;

    assertEquals(TABLES, Set.copyOf(run(65, RegionQueueTest::succeed, this::rest)).size());
  }

  @Test
  void retriesTakeTurnsUntilOneSucceeds() {
    slots.forEach(queue::add);
    assertEquals(TABLES, Set.copyOf(run(10, RegionQueueTest::fail, queue::add)).size());

    assertEquals(50, run(10, RegionQueueTest::fail, queue::add).size());

    assertEquals(TABLES, run(15, RegionQueueTest::succeed, queue::remove).size());
  }

  @Test
  void workThatKeepsPollingStarvesNoOther() {
    slots.forEach(queue::add);

    assertEquals(TABLES, Set.copyOf(run(7, RegionQueueTest::succeed, queue::add)).size());
  }
}
