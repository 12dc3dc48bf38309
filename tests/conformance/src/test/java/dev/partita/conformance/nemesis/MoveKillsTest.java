package dev.partita.conformance.nemesis;

import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.growth.Operator;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills a leader in each phase of a move while clients run. With {@code -Dpartita.moves.full=true}
 * it kills each of the three leaders in each phase.
 */
@Tag("slow")
class MoveKillsTest {
  private static final boolean FULL = Boolean.getBoolean("partita.moves.full");

  /** Clients at full speed would leave a restarting node little processor time. */
  private static final long THINK_NANOS = 150_000_000;

  private final long seed = Seeds.ofCommit("MoveKillsTest");

  @Test
  void killsInEverySecondPhaseLoseNothing(@TempDir Path directory) throws Exception {
    killDuringMoves(directory, this::sample);
  }

  @Tag("long")
  @Test
  void killsInEveryPhaseLoseNothing(@TempDir Path directory) throws Exception {
    killDuringMoves(directory, kills -> FULL ? MoveKills.all() : kills.onePerPhase());
  }

  /** Either half kills each of the three leaders, and has phases before and after the seal. */
  private List<MoveKills.Kill> sample(MoveKills kills) {
    List<MoveKills.Kill> all = kills.onePerPhase();
    return IntStream.iterate(
            Math.floorMod(seed, 2), phase -> phase < all.size(), phase -> phase + 2)
        .mapToObj(all::get)
        .toList();
  }

  private void killDuringMoves(Path directory, Function<MoveKills, List<MoveKills.Kill>> plan)
      throws Exception {
    try (ServerCluster cluster =
            ServerCluster.startSteady(
                FULL ? 5 : 3,
                directory,
                "--replication-groups=3",
                "--memory=512M",
                "--test-controls");
        Operator operator = new Operator(cluster)) {
      try {
        operator.post("cluster/pause-balancer", "{}");
        operator.awaitHealthy();
        MoveKills kills = new MoveKills(cluster, operator, new Random(seed));
        killUnderLoad(cluster, kills, plan.apply(kills));
      } finally {
        operator.writeLogs("MoveKillsTest");
      }
    }
  }

  private void killUnderLoad(ServerCluster cluster, MoveKills kills, List<MoveKills.Kill> plan)
      throws Exception {
    Clients clients = new Clients(cluster);
    Workloads workloads =
        new Workloads(operation -> {
          LockSupport.parkNanos(THINK_NANOS);
          clients.yieldToStartingNodes();
          return clients.send(operation);
        });
    clients.expectFaults();
    workloads.start(seed);
    try {
      for (MoveKills.Kill kill : plan) {
        int before = clients.succeeded();
        Patience.await("the clients make progress", () -> clients.succeeded() > before + 50);
        kills.run(kill);
      }
    } finally {
      workloads.stop();
    }
    System.out.println(workloads.judge("seed " + seed));
    new Aftermath(cluster, "seed " + seed).check();
  }
}
