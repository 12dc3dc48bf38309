package dev.partita.engine.controlplane;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.group.MemoryLog;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.model.api.IndexStatus;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * On a single server, a global index contains a write at the moment of its response, while logs
 * stall at random and partitions split.
 */
class IndexedWritesTest {
  private static final String TABLE = "abc";
  private static final int SEEDS = 5;
  private static final int KEYS = 8;
  private static final int WRITES = 100;
  private static final int STEPS_MAX = 100_000;

  private final Set<String> keysInFlight = new HashSet<>();
  private final List<String> unindexed = new ArrayList<>();
  private int acknowledged;

  @Test
  void anAcknowledgedWriteIsInTheIndex() {
    for (int seed = 1; seed <= SEEDS; seed++) {
      run(seed, /* isImpatient= */ false);
      assertEquals(List.of(), unindexed, "seed " + seed);
    }
  }

  @Test
  void aPropagatorThatDoesNotWaitForASlowLogIsFound() {
    run(1, /* isImpatient= */ true);
    assertNotEquals(List.of(), unindexed);
  }

  @Test
  void aWriteDoesNotWaitForAnUnavailableIndex() {
    try (TestNode node = start()) {
      node.dataLogs.getLast().refuse(true);
      for (int key = 0; key < WRITES; key++) {
        write(node, "k" + key, "v" + key);
      }
      node.runSideFlows();
      assertEquals(Set.of(), keysInFlight);
      assertNotEquals(List.of(), unindexed);
      node.dataLogs.getLast().refuse(false);
      node.runSideFlows();
      assertEquals(acknowledged, node.rows(index(node), "x").size());
    }
  }

  private void run(int seed, boolean isImpatient) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    keysInFlight.clear();
    acknowledged = 0;
    try (TestNode node = start()) {
      int partitions = partitions(node);
      node.dataLogs.forEach(MemoryLog::hold);
      for (int step = 0; acknowledged < WRITES || partitions(node) == partitions; step++) {
        assertTrue(step < STEPS_MAX, "no progress");
        write(node, "k" + random.nextInt(KEYS), "v" + step);
        if (random.nextInt(50) == 0) {
          split(node, random);
        }
        node.runSideFlows(1);
        MemoryLog log = node.dataLogs.get(random.nextInt(node.dataLogs.size()));
        if (log.inFlight() > 0 && random.nextBoolean()) {
          log.release(null);
        } else if (log.inFlight() > 0 && isImpatient) {
          node.table(TABLE)
              .partitions()
              .forEach(each -> node.group(each).releaseAnswers(each.partition()));
        }
      }
    }
  }

  /** A key has one write in flight at most, so its row must have the value of that write. */
  private void write(TestNode node, String key, String value) {
    if (!keysInFlight.add(key)) {
      return;
    }
    node.submitPut(
        TABLE,
        key,
        value,
        outcome -> {
          keysInFlight.remove(key);
          if (outcome instanceof Outcome.Applied) {
            acknowledged++;
            List<String> rows =
                node.rows(index(node), "x").stream().filter(r -> r.endsWith("=" + key)).toList();
            if (!rows.equals(List.of(value + "=" + key))) {
              unindexed.add(key + " is " + value + ", but its rows are " + rows);
            }
          }
        });
  }

  private static void split(TestNode node, Random random) {
    PartitionMap map =
        random.nextBoolean() ? index(node).partitionMap() : node.table(TABLE).partitionMap();
    int place = random.nextInt(map.partitions().size());
    node.controlPlane.split(
        map.tableId(),
        map.partitions().get(place).partition(),
        Objects.requireNonNull(map.middle(place)));
  }

  private static int partitions(TestNode node) {
    return node.table(TABLE).partitions().size() + index(node).partitionMap().partitions().size();
  }

  private static PropagatedIndex index(TestNode node) {
    return node.table(TABLE).derived().propagatedIndexes().getFirst();
  }

  private static TestNode start() {
    TestNode node = new TestNode(2);
    node.holdsAnswers = true;
    node.dataLogs.clear();
    node.restart();
    node.create(TABLE);
    node.addIndex(TABLE, "byX", "x");
    node.await(() -> index(node).status() == IndexStatus.ACTIVE);
    return node;
  }
}
