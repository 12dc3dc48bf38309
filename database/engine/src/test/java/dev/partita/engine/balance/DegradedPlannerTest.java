package dev.partita.engine.balance;

import static dev.partita.engine.balance.Dimension.LOAD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.NodeId;
import dev.partita.engine.balance.Step.Kind;
import dev.partita.engine.membership.ClusterNode;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The planner in a closed loop while nodes are down. The model rejects steps that involve them. */
class DegradedPlannerTest {
  private static final long GB = 1_000_000_000L;
  private static final int NO_LIMIT = ClusterNode.UNKNOWN_LIMIT;
  private static final long FIRST_SEED = Long.getLong("partita.seed", 0);
  private static final int SEEDS = Integer.getInteger("partita.balance.seeds", 20);

  /** Each group has eight equal partitions. */
  private static ModelCluster even(int nodes, int groups, double partitionLoad) {
    ModelCluster cluster = new ModelCluster(BalanceSettings.DEFAULT, groups);
    cluster.join(nodes, 1, NO_LIMIT);
    for (int partition = 0; partition < 8 * groups; partition++) {
      cluster.put(partition % groups + 1, GB, partitionLoad, 0);
    }
    return cluster;
  }

  @Test
  void aHotGroupIsRelievedWhileANodeIsDown() {
    ModelCluster cluster = even(20, 60, 20);
    cluster.down.add(new NodeId("n0000"));
    int hot =
        cluster.groups().stream().filter(one -> !cluster.isDegraded(one)).findFirst().orElseThrow();
    for (int partition = 0; partition < 30; partition++) {
      cluster.put(hot, GB, 100, 0);
    }
    assertTrue(cluster.peak(LOAD) > 4);
    cluster.settle(150, "hot group");
    assertTrue(cluster.peak(LOAD) <= 1.3, cluster::toString);
  }

  @Test
  void newNodesGetLoadWhileANodeIsDown() {
    ModelCluster cluster = even(12, 12, 200);
    cluster.down.add(new NodeId("n0000"));
    cluster.join(4, 1, NO_LIMIT);
    cluster.settle(150, "growth");
    assertTrue(cluster.count(Kind.ADD_GROUP) >= 3, cluster::toString);
    assertTrue(cluster.shares(LOAD)[0] > 0.5 / 15, cluster::toString);
  }

  @Test
  void noGroupIsRetiredForTheProcessorsOfAMissingNode() {
    ModelCluster cluster = new ModelCluster(BalanceSettings.DEFAULT, 3);
    cluster.processors = 32;
    cluster.join(8, 1, NO_LIMIT);
    cluster.groups().forEach(group -> cluster.put(group, GB, 200_000, 0));
    cluster.settle(150, "growth");
    assertTrue(cluster.groups().size() > 7 * 4 + 1, cluster.groups().toString());
    cluster.down.add(new NodeId("n0007"));
    cluster.settle(150, "failure");
    cluster.replaceDown();
    cluster.settle(150, "replacement");
    assertEquals(0, cluster.count(Kind.RETIRE_GROUP));
  }

  /** The last replica's node seems to have less data than it has. */
  @Test
  void aGroupWithoutAQuorumAttractsNothing() {
    ModelCluster cluster = even(20, 20, 0);
    cluster.down.addAll(cluster.nodes(1).subList(0, 2));
    cluster.settle(20, "lost quorum");
    assertEquals(Map.of(), cluster.counts);
  }

  /** Random clusters lose nodes, are skewed, replace the nodes, and get them back. */
  @Test
  void everyClusterComesToRestInEachStageOfAFailure() {
    int stepsWhileDown = 0;
    for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      String where = "seed " + seed;
      int nodes = random.nextInt(3, 31);
      int groups = random.nextInt(1, 4 * nodes);
      ModelCluster cluster = new ModelCluster(BalanceSettings.DEFAULT, groups);
      cluster.join(nodes, random.nextBoolean() ? 1 : 3, NO_LIMIT);
      List<ClusterNode> members = List.copyOf(cluster.membership.members());
      while (cluster.down.size() < Survey.missingMax(nodes)) {
        cluster.down.add(members.get(random.nextInt(nodes)).id());
      }
      // Below this load, the balancer leaves the nodes uneven by design.
      double lacking = nodes * (double) BalanceSettings.DEFAULT.loadMin();
      for (int partition = 0; partition < 4 * groups || lacking > 0; partition++) {
        int group = random.nextInt(groups) + 1;
        long bytes = random.nextLong(GB, 10 * GB);
        double load = 500 * random.nextExponential();
        cluster.put(group, bytes, load, 0);
        lacking -= load;
      }
      cluster.settle(200, where + ", down");
      stepsWhileDown += cluster.stepCount();
      cluster.replaceDown();
      cluster.settle(200, where + ", replaced");
      cluster.restartDown();
      cluster.settle(200, where + ", back");
      assertTrue(cluster.peak(LOAD) <= 1.3, () -> where + cluster);
    }
    assertTrue(stepsWhileDown > SEEDS);
  }
}
