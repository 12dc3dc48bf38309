package dev.partita.conformance.nemesis;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import dev.partita.testing.Directories;
import dev.partita.testing.comparison.Endpoint;
import dev.partita.testing.history.ConcurrentWorkload;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Measures for how long writes stand still when the node that leads is killed. A command and not a
 * test: the result says something about the machine too.
 *
 * <p>Arguments: how often to kill; 50 unless given.
 */
final class LeaderKills {
  private static final int NODES = 3;
  private static final int CLIENTS = 8;
  private static final int ITEMS = 100;
  private static final int KILLS = 50;
  private static final int REQUESTS_BETWEEN = 500;

  private final ServerCluster cluster;
  private final Control control;
  private final Clients clients;

  private LeaderKills(ServerCluster cluster) {
    this.cluster = cluster;
    this.control = new Control(cluster);
    this.clients = new Clients(cluster);
  }

  /** Prints each time, and their median, 95th percentile and maximum. */
  public static void main(String[] arguments) throws Exception {
    int kills = arguments.length == 0 ? KILLS : Integer.parseInt(arguments[0]);
    Path directory = Files.createTempDirectory("partita-leader-kills");
    try (ServerCluster cluster =
        ServerCluster.start(NODES, directory, "--replication-groups", "1")) {
      List<Long> millis = new ArrayList<>(new LeaderKills(cluster).run(kills));
      millis.sort(Comparator.naturalOrder());
      System.out.printf(
          "writes stood still after %d kills: median %d ms, 95 %% below %d ms, at most %d ms%n",
          kills, millis.get(kills / 2), millis.get(kills * 95 / 100), millis.getLast());
    } finally {
      Directories.delete(directory);
    }
  }

  private List<Long> run(int kills) throws Exception {
    ConcurrentWorkload workload =
        new ConcurrentWorkload(List.<Endpoint>of(clients), "registers", ITEMS);
    Patience.await("the table is created", () -> workload.createTable().succeeded());
    CompletableFuture<?> load =
        CompletableFuture.runAsync(
            () -> workload.run(CLIENTS, Integer.MAX_VALUE, 1, Duration.ofDays(1)));
    List<Long> millis = new ArrayList<>();
    for (int kill = 0; kill < kills; kill++) {
      int leader = control.awaitLeader();
      awaitRequests();
      clients.expectFaults();
      cluster.kill(leader);
      awaitRequests();
      millis.add(clients.longestGapOfWritesMillis());
      System.out.printf("%d: %s, %d ms%n", kill + 1, Control.name(leader), millis.getLast());
      cluster.relaunch(leader);
      ServerProcess started = cluster.nodes().get(leader);
      Patience.await("the cluster is whole", () -> started.isReady() && control.isWhole(leader));
    }
    workload.stop();
    load.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    return millis;
  }

  private void awaitRequests() {
    int target = clients.succeeded() + REQUESTS_BETWEEN;
    Patience.await("clients get answers", () -> clients.succeeded() >= target);
  }
}
