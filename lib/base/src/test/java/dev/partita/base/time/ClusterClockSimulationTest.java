package dev.partita.base.time;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.time.ClockState.Pause;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The clocks of a cluster under steps, restarts, lost pongs and slow round trips. */
class ClusterClockSimulationTest {
  private static final long HOUR = 3_600_000;
  private static final long ERROR_MAX = 1_000;

  private final List<Node> nodes = new ArrayList<>();

  private final class Node implements PeerClocks {
    final Machine machine = new Machine();
    ConfirmedClock clock = machine.start();
    boolean isCut;

    /** How long before and after a peer's reading its ping was sent and its pong received. */
    long thereMillis;

    long backMillis;

    void restart() {
      clock = machine.start();
      clock.join(this);
    }

    void restartWithRecord(long errorMillis) {
      ClockRecord last = clock.toRecord();
      machine.errorMillis = errorMillis;
      clock = machine.start();
      clock.resume(last);
      clock.join(this);
    }

    @Override
    public Votes at(long monotonicNanos) {
      List<Reading> readings = new ArrayList<>();
      for (Node peer : nodes) {
        if (peer != this && !isCut && !peer.isCut) {
          long wall = peer.machine.wallMillis();
          readings.add(new Reading(wall - backMillis, wall + thereMillis));
        }
      }
      return new Votes(nodes.size() - 1, readings);
    }

    long error() {
      return clock.wallMillis() - machine.trueMillis;
    }

    long expiryError() {
      return clock.expiryMillis() - machine.trueMillis;
    }
  }

  private void start(long... errors) {
    nodes.clear();
    for (long error : errors) {
      nodes.add(new Node());
      nodes.getLast().machine.errorMillis = error;
    }
    nodes.forEach(Node::restart);
  }

  private void run(long seconds) {
    for (long second = 0; second < seconds; second++) {
      nodes.forEach(node -> node.machine.run(1_000));
      nodes.forEach(node -> node.clock.state());
    }
  }

  @Test
  void aMinorityOfWrongClocksMovesNoNode() {
    LongStream.range(0, Long.getLong("partita.seeds", 100)).forEach(this::simulate);
  }

  private void simulate(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    start(new long[random.nextInt(3, 8)]);
    for (int step = 0; step < 300; step++) {
      Node node = nodes.get(random.nextInt(nodes.size()));
      long wrong = nodes.stream().filter(each -> each.machine.errorMillis != 0).count();
      switch (random.nextInt(5)) {
        case 0 -> {
          if (node.machine.errorMillis != 0 || wrong < (nodes.size() - 1) / 2) {
            // From a second to 17 years, in either direction.
            long size = random.nextLong(1_000, 2_000) << random.nextInt(29);
            node.machine.errorMillis = random.nextBoolean() ? size : -size;
          }
        }
        case 1 -> node.machine.errorMillis = 0;
        case 2 -> node.isCut = random.nextInt(3) == 0;
        case 3 -> {
          node.thereMillis = random.nextLong(1L << random.nextInt(13));
          node.backMillis = random.nextLong(1L << random.nextInt(13));
        }
        default -> {
          nodes.forEach(each -> each.isCut = false);
          node.thereMillis = random.nextLong(20);
          node.backMillis = random.nextLong(20);
          if (random.nextBoolean()) {
            node.restart();
          } else {
            node.restartWithRecord(node.machine.errorMillis);
          }
        }
      }
      run(1);
      for (Node each : nodes) {
        String where = "seed " + seed + ", step " + step + ", error " + each.error();
        assertTrue(Math.abs(each.error()) <= ERROR_MAX, where);
        assertTrue(each.expiryError() <= ERROR_MAX, where);
      }
    }
    for (Node node : nodes) {
      node.machine.errorMillis = 0;
      node.isCut = false;
      node.thereMillis = 0;
      node.backMillis = 0;
    }
    run(3);
    nodes.forEach(node ->
        assertEquals(new ClockState(0, Pause.NONE, 0, 0), node.clock.state(), "seed " + seed));
  }

  @Test
  void theMajorityIsFollowedAtOnceButDeletionWaits() {
    start(0, 0, 0);
    nodes.get(0).machine.errorMillis = HOUR;
    nodes.get(1).machine.errorMillis = HOUR;
    run(1);
    for (Node node : nodes) {
      assertEquals(List.of(HOUR, 0L), List.of(node.error(), node.expiryError()));
    }
    run(Machine.WAIT.toSeconds());
    nodes.forEach(node -> assertEquals(HOUR, node.expiryError()));
  }

  @Test
  void aMonthOnAllClocksIsHeldThroughRestartsUntilTheyAreCorrected() {
    long month = 30 * 24 * HOUR;
    start(0, 0, 0);
    run(1);
    nodes.forEach(node -> node.machine.errorMillis = month);
    for (int restarts = 0; restarts < 3; restarts++) {
      run(3_600);
      for (Node node : nodes) {
        assertEquals(List.of(month, 0L), List.of(node.error(), node.expiryError()));
        assertEquals(Pause.HELD, node.clock.state().pause());
        node.restartWithRecord(month);
      }
    }
    nodes.forEach(node -> node.machine.errorMillis = 0);
    run(1);
    nodes.forEach(node -> assertEquals(new ClockState(0, Pause.NONE, 0, 0), node.clock.state()));
  }

  @Test
  void aBriefBackwardStepOfAllPausesNothingWhenItEnds() {
    start(0, 0, 0);
    nodes.forEach(node -> node.machine.errorMillis = -HOUR);
    run(10);
    nodes.forEach(node -> node.machine.errorMillis = 0);
    run(1);
    nodes.forEach(node -> assertEquals(0, node.expiryError()));
  }

  /** Whatever is dated in the past would expire early once the clocks are corrected. */
  @Test
  void timestampsFollowABackwardStepOfAllOnlyAfterTheWait() {
    start(0, 0, 0);
    nodes.forEach(node -> node.machine.errorMillis = -HOUR);
    run(10);
    for (Node node : nodes) {
      assertEquals(List.of(0L, -HOUR), List.of(node.error(), node.expiryError()));
    }
    run(Machine.WAIT.toSeconds());
    nodes.forEach(node -> assertEquals(-HOUR, node.error()));
  }

  @Test
  void theCorrectionOfAForwardStepOfAllDoesNotWait() {
    start(0, 0, 0);
    nodes.forEach(node -> node.machine.errorMillis = HOUR);
    run(10);
    nodes.forEach(node -> node.machine.errorMillis = 0);
    run(1);
    nodes.forEach(node -> assertEquals(0, node.error()));
  }

  @Test
  void clocksThatAllDifferAgreeOnTheMedian() {
    start(-HOUR, 5_000, HOUR);
    run(1);
    for (Node node : nodes) {
      assertEquals(List.of(5_000L, 5_000L), List.of(node.error(), node.expiryError()));
    }
  }

  @Test
  void aNodeThatStartsInATieTakesTheEarlierTimeAndDeletesNothing() {
    start(0, HOUR, 0);
    nodes.get(2).isCut = true;
    Node wrong = nodes.get(1);
    wrong.restart();
    run(1);
    assertEquals(0, wrong.error());
    assertTrue(wrong.clock.expiryMillis() < HOUR);
    assertEquals(Pause.NONE, wrong.clock.state().pause());
    run(60);
    assertEquals(Pause.NO_MAJORITY, wrong.clock.state().pause());
    nodes.get(2).isCut = false;
    run(1);
    assertEquals(0, wrong.expiryError());
  }
}
