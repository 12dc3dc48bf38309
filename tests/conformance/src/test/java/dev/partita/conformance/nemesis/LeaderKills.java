package dev.partita.conformance.nemesis;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import dev.partita.testing.Directories;
import dev.partita.testing.comparison.Endpoint;
import dev.partita.testing.history.ConcurrentWorkload;
import dev.partita.testing.schedule.Agents;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures for how long writes stand still when the node that leads is killed. A command and not a
 * test: the result says something about the machine too.
 *
 * <p>Arguments: how often to kill; 50 unless given. It may be followed by {@code idle}, for no
 * load, and {@code slow}, for a {@link SlowFirstMessage}.
 */
final class LeaderKills {
  private static final int NODES = 3;
  private static final int CLIENTS = 8;
  private static final int ITEMS = 100;
  private static final int KILLS = 50;
  private static final int REQUESTS_BETWEEN = 500;
  private static final Pattern LEADS = Pattern.compile("group 1: this node leads, in term (\\d+)");

  private final ServerCluster cluster;
  private final Control control;
  private final Clients clients;
  private int singleTerms;

  private LeaderKills(ServerCluster cluster) {
    this.cluster = cluster;
    this.control = new Control(cluster);
    this.clients = new Clients(cluster);
  }

  /** Prints each time, and their median, 95th percentile and maximum. */
  public static void main(String[] arguments) throws Exception {
    int kills = arguments.length == 0 ? KILLS : Integer.parseInt(arguments[0]);
    List<String> modes = Stream.of(arguments).skip(1).toList();
    if (!List.of("idle", "slow").containsAll(modes)) {
      throw new IllegalArgumentException("unknown mode in " + modes);
    }
    Path directory = Files.createTempDirectory("partita-leader-kills");
    ServerCluster.Host host =
        new ServerCluster.Host(
            "127.0.0.1",
            modes.contains("slow")
                ? Map.of("JAVA_TOOL_OPTIONS", Agents.option(SlowFirstMessage.class, "", directory))
                : Map.of());
    try (ServerCluster cluster =
        ServerCluster.start(
            Collections.nCopies(NODES, host), directory, "--replication-groups", "1")) {
      LeaderKills run = new LeaderKills(cluster);
      List<Long> millis = modes.contains("idle") ? run.idle(kills) : run.underLoad(kills);
      if (modes.contains("slow") && run.output().noneMatch(SlowFirstMessage.REPORT::equals)) {
        throw new IllegalStateException("no message was delayed");
      }
      System.out.printf("%d of %d kills needed one term%n", run.singleTerms, kills);
      millis.sort(Comparator.naturalOrder());
      System.out.printf(
          "writes stood still after %d kills: median %d ms, 95 %% below %d ms, at most %d ms%n",
          kills, millis.get(kills / 2), millis.get(kills * 95 / 100), millis.getLast());
    } finally {
      Directories.delete(directory);
    }
  }

  private List<Long> idle(int kills) {
    control.createTable("idle", "");
    return repeat(
        kills,
        leader -> {
          long start = System.nanoTime();
          cluster.kill(leader);
          Patience.await("a write succeeds", () -> writes((leader + 1) % NODES));
          return (System.nanoTime() - start) / 1_000_000;
        });
  }

  private boolean writes(int node) {
    HttpResponse<String> response =
        control.call(node, "PutItem", "{'TableName':'idle','Item':{'p':{'S':'k'}}}", Patience.MAX);
    return response != null && response.statusCode() == 200;
  }

  private List<Long> underLoad(int kills) throws Exception {
    Endpoint endpoint =
        operation -> {
          clients.yieldToStartingNodes();
          return clients.send(operation);
        };
    ConcurrentWorkload workload = new ConcurrentWorkload(List.of(endpoint), "registers", ITEMS);
    Patience.await("the table is created", () -> workload.createTable().succeeded());
    CompletableFuture<?> load =
        CompletableFuture.runAsync(
            () -> workload.run(CLIENTS, Integer.MAX_VALUE, 1, Duration.ofDays(1)));
    List<Long> millis =
        repeat(
            kills,
            leader -> {
              awaitRequests();
              clients.expectFaults();
              cluster.kill(leader);
              awaitRequests();
              return clients.longestGapOfWritesMillis();
            });
    workload.stop();
    load.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    return millis;
  }

  /** {@code failover} kills the leader, and returns the pause in milliseconds. */
  private List<Long> repeat(int kills, IntToLongFunction failover) {
    List<Long> millis = new ArrayList<>();
    for (int kill = 0; kill < kills; kill++) {
      int leader = control.awaitLeader();
      long before = lastTerm();
      millis.add(failover.applyAsLong(leader));
      long terms = lastTerm() - before;
      singleTerms += terms == 1 ? 1 : 0;
      System.out.printf(
          "%d: %s, %d ms, %d terms%n", kill + 1, Control.name(leader), millis.getLast(), terms);
      cluster.relaunch(leader);
      ServerProcess started = cluster.nodes().get(leader);
      Patience.await("the cluster is whole", () -> started.isReady() && control.isWhole(leader));
    }
    return millis;
  }

  private Stream<String> output() {
    return cluster.nodes().stream().flatMap(node -> node.output().stream());
  }

  private long lastTerm() {
    return output()
        .map(LEADS::matcher)
        .filter(Matcher::find)
        .mapToLong(line -> Long.parseLong(line.group(1)))
        .max()
        .orElseThrow();
  }

  private void awaitRequests() {
    int target = clients.succeeded() + REQUESTS_BETWEEN;
    Patience.await("clients get answers", () -> clients.succeeded() >= target);
  }
}
