package dev.partita.engine.balance;

import static dev.partita.engine.balance.Dimension.BYTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.NodeId;
import dev.partita.engine.balance.BalanceStatus.State;
import dev.partita.engine.balance.Step.Kind;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.PlacementPlan;
import dev.partita.engine.move.MoveEnding.Result;
import dev.partita.engine.move.MoveProgress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes join and leave, with default settings. Times are in seconds. */
class RedistributionTest {
  private static final long MB = 1_000_000;
  private static final int NO_LIMIT = ClusterNode.UNKNOWN_LIMIT;

  /** Three nodes at rest, with the four partitions of an on-demand table in one group. */
  private static ModelCluster founded(int zones, long bytes) {
    ModelCluster cluster = new ModelCluster(BalanceSettings.DEFAULT, 1);
    cluster.hasHeadroom = true;
    cluster.diskBytes = _ -> 1_000_000 * MB;
    cluster.join(3, zones, NO_LIMIT);
    for (int partition = 0; partition < 4; partition++) {
      cluster.put(1, bytes / 4, 0, 0);
    }
    cluster.settle(1, "founding");
    return cluster;
  }

  /** The least that must leave the first group follows from what its nodes may keep. */
  @ParameterizedTest
  @CsvSource({
    "5, 1, 4, 4, 0.6",
    "5, 1, 600, 4, 0.6",
    "5, 1, 3000, 4, 0.6",
    "4, 1, 600, 4, 0.75",
    "6, 1, 600, 2, 0.5",
    "6, 3, 600, 2, 0.5",
    "9, 3, 600, 3, 0.667"
  })
  void newNodesGetTheirSharesInFewGroupsAndNoByteMovesTwice(
      int nodes, int zones, long megabytes, int groups, double least) {
    ModelCluster cluster = founded(zones, megabytes * MB);
    cluster.join(nodes - 3, zones, NO_LIMIT);
    cluster.settle(15, "growth");
    assertEquals(groups, cluster.groups().size(), cluster::toString);
    for (double share : cluster.shares(BYTES)) {
      assertEquals(1, share * nodes / 3, 0.1, cluster::toString);
    }
    assertEquals(0, cluster.replicaBytesMoved, cluster::toString);
    assertTrue(cluster.partitionBytesMoved <= 1.1 * least * megabytes * MB, cluster::toString);
  }

  @Test
  void aZoneWithOneNodeKeepsEverything() {
    ModelCluster cluster = founded(3, 600 * MB);
    cluster.join(2, 3, NO_LIMIT);
    cluster.settle(15, "growth");
    assertEquals(2, cluster.groups().size(), cluster::toString);
    assertEquals(300 * MB, cluster.partitionBytesMoved, cluster::toString);
  }

  @Test
  void nextToNothingIsNotWorthAGroup() {
    ModelCluster cluster = founded(1, MB / 2);
    cluster.join(2, 1, NO_LIMIT);
    cluster.settle(1, "growth");
    assertEquals(Map.of(), cluster.counts);
  }

  @Test
  void theNodesThatStayShareWhatARemovedOneHad() {
    ModelCluster cluster = founded(1, 3_000 * MB);
    cluster.join(3, 1, NO_LIMIT);
    cluster.settle(15, "growth");
    cluster.remove(List.copyOf(cluster.membership.members()).getLast());
    cluster.settle(15, "removal");
    for (double share : cluster.shares(BYTES)) {
      assertEquals(1, share * 5 / 3, 0.1, cluster::toString);
    }
  }

  @Test
  void aSurplusGroupIsRetiredBeforeSharesAreEvenedOut() {
    ModelCluster cluster = founded(1, 3_000 * MB);
    cluster.join(2, 1, NO_LIMIT);
    cluster.settle(15, "growth");
    cluster.addGroups(1);
    long moved = cluster.partitionBytesMoved;
    cluster.remove(List.copyOf(cluster.membership.members()).getLast());
    while (cluster.count(Kind.RETIRE_GROUP) == 0) {
      assertEquals(moved, cluster.partitionBytesMoved, cluster::toString);
      cluster.round();
    }
    cluster.settle(40, "removal");
    assertTrue(cluster.peak(BYTES) <= 1.1, cluster::toString);
  }

  /** The limit of one group for each node can keep a node further from its share than a tenth. */
  @Test
  void everyNewNodeGetsMostOfItsShare() {
    for (int seed = 0; seed < 200; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      int groups = random.nextInt(1, 5);
      ModelCluster cluster = new ModelCluster(BalanceSettings.DEFAULT, groups);
      cluster.diskBytes = _ -> 1_000_000 * MB;
      cluster.join(3, 1, NO_LIMIT);
      for (int partition = random.nextInt(1, 20); partition > 0; partition--) {
        cluster.put(random.nextInt(groups) + 1, random.nextLong(2 * MB, 50 * MB), 0, 0);
      }
      cluster.settle(1, "founding");
      for (int change = 0; change < 2; change++) {
        cluster.join(random.nextInt(1, 5), 1, NO_LIMIT);
        cluster.settle(40, "seed " + seed);
        int nodes = cluster.membership.members().size();
        for (double share : cluster.shares(BYTES)) {
          assertEquals(1, share * nodes / 3, 0.25, "seed " + seed + ": " + cluster);
        }
        assertEquals(0, cluster.count(Kind.RETIRE_GROUP));
      }
    }
  }

  /** Three nodes with 600 MiB in 20 partitions, which two more have just joined. */
  private static ReportingCluster joined() {
    ReportingCluster cluster = new ReportingCluster(3, 1, 20);
    cluster.foundsGroups = true;
    cluster.bytes = _ -> 30 << 20;
    cluster.pass(63);
    assertEquals(State.BALANCED, cluster.balancer.status().state());
    join(cluster, "n3");
    join(cluster, "n4");
    return cluster;
  }

  private static void join(ReportingCluster cluster, String name) {
    cluster.change(present ->
        present.with(new ClusterNode(new NodeId(name), 1, 0, "", "", 0, ClusterNode.State.ACTIVE)));
  }

  private static void endAllMoves(ReportingCluster cluster) {
    while (!cluster.moves.isEmpty()) {
      cluster.end(Result.COMPLETED);
      cluster.pass(1);
    }
    cluster.pass(1_000);
    assertEquals(State.BALANCED, cluster.balancer.status().state());
  }

  @Test
  void movesBeginWithinSecondsAndRunSideBySideWithoutAGap() {
    ReportingCluster cluster = joined();
    cluster.pass(8);
    assertEquals(StepRunner.MOVES_MAX, cluster.moves.size());
    cluster.pass(1);
    // Running moves count with their planned sizes.
    BalanceStatus status = cluster.balancer.status();
    assertEquals(State.BALANCING, status.state());
    assertTrue(
        status.detail().matches("the nodes have changed; 360\\.\\d MiB left to move, about 12 s"),
        status.detail());
    endAllMoves(cluster);
    for (String request : List.of("move 1>2", "move 1>3", "move 1>4")) {
      assertEquals(4, Collections.frequency(cluster.requests, request), request);
    }
    assertEquals(3 + 12, cluster.requests.size());
  }

  @Test
  void aLeaderThatStartedAfterTheJoinContinues() {
    ReportingCluster cluster = joined();
    cluster.pass(8);
    cluster.node.metadataLog.follow(null);
    cluster.node.restart();
    cluster.node.metadataLog.lead();
    cluster.balancer = cluster.newBalancer();
    cluster.balancer.start();
    for (int second = 0; second < 30; second++) {
      if (!cluster.moves.isEmpty()) {
        cluster.end(Result.COMPLETED);
      }
      cluster.pass(1);
    }
    assertEquals(
        8, cluster.table().partitions().stream().filter(one -> one.group().value() == 1).count());
    endAllMoves(cluster);
  }

  /** As under a new metadata leader, which plans again only when those moves have ended. */
  @Test
  void movesWithoutAPlanStillShowWhatIsLeft() {
    ReportingCluster cluster = joined();
    cluster.pass(8);
    MoveProgress move = cluster.moves.getFirst();
    MoveProgress running =
        new MoveProgress(
            move.tableName(),
            null,
            move.mapId(),
            move.partition(),
            move.child(),
            move.source(),
            move.target(),
            move.phase(),
            10 << 20,
            30 << 20);
    Redistribution unplanned =
        new Redistribution(BalanceSettings.DEFAULT, new AtomicReference<>(Set.of()));

    assertEquals(
        "the nodes have changed; their shares are being planned", unplanned.progress(List.of(), 0));
    assertEquals(
        "the nodes have changed; at least 40.0 MiB left to move",
        unplanned.progress(List.of(running, running), 0));
  }

  @Test
  void aPausePostponesItAndTheDryRunShowsIt() {
    ReportingCluster cluster = joined();
    cluster.balancer.pause().join();
    cluster.pass(1_000);
    assertEquals(
        Collections.nCopies(3, Kind.ADD_GROUP),
        cluster.balancer.dryRun().join().steps().stream().map(Step::kind).limit(3).toList());
    assertEquals(List.of(), cluster.requests);
    cluster.balancer.resume().join();
    cluster.pass(12);
    assertEquals(StepRunner.MOVES_MAX, cluster.moves.size());
  }

  @Test
  void aTargetThatIsRetiredMeanwhileIsNotFoundedAgain() {
    ReportingCluster cluster = joined();
    cluster.pass(8);
    cluster.change(present -> present.with(4, present.status(4).in(GroupStatus.State.DRAINING)));
    List<String> before = List.copyOf(cluster.requests);
    cluster.pass(10);
    assertEquals(before, cluster.requests);
  }

  @Test
  void replicasThatAreAboutToMoveAreAwaited() {
    ReportingCluster cluster = new ReportingCluster(3, 3, 21);
    cluster.foundsGroups = true;
    cluster.bytes = _ -> 30 << 20;
    cluster.pass(63);
    join(cluster, "n3");
    cluster.pass(30);
    assertEquals(List.of(), cluster.requests);
    cluster.change(present -> PlacementPlan.next(present, 3, List.of()));
    cluster.pass(3);
    assertFalse(cluster.moves.isEmpty());
  }

  @Test
  void anAbandonedMoveIsMadeUpFor() {
    ReportingCluster cluster = joined();
    cluster.pass(8);
    cluster.end(Result.ABANDONED);
    cluster.pass(200);
    while (!cluster.moves.isEmpty()) {
      cluster.end(Result.COMPLETED);
      cluster.pass(2);
    }
    endAllMoves(cluster);
    assertEquals(
        8, cluster.table().partitions().stream().filter(one -> one.group().value() == 1).count());
  }

  @Test
  void nothingStartsWhileANodeIsSilentOrAfterAFoundingHasFailed() {
    ReportingCluster cluster = joined();
    cluster.foundsGroups = false;
    cluster.silent.add(new NodeId("n4"));
    cluster.pass(1_000);
    assertEquals(List.of(), cluster.requests);
    cluster.silent.clear();
    cluster.pass(100);
    assertEquals(List.of("add"), cluster.requests);
    assertEquals(State.WAITING, cluster.balancer.status().state());
  }
}
