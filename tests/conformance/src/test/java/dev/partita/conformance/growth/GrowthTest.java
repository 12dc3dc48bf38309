package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.growth.Operator.Group;
import dev.partita.conformance.growth.Operator.Partition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes grow to four or six under load, and the work divides although the operator only
 * starts nodes. With {@code -Dpartita.growth.cap=N} it also compares rates, while each node may
 * lead N writes a second; that needs a quiet machine that can do six times N.
 */
@Tag("slow")
class GrowthTest {
  private static final int CAP = Integer.getInteger("partita.growth.cap", 0);
  private static final String TABLE = "growing";
  private static final int FOUNDERS = 3;
  private static final int NODES = 6;
  private static final int CLIENTS = 60;

  /** Few, so that each is written several times while the balancer measures a load. */
  private static final int KEYS = 240;

  /** Leaves two processors time to start nodes. */
  private static final int WRITES_PER_SECOND = 80;

  /** One write unit; together enough for the balancer to look at sizes. */
  private static final int ITEM_BYTES = 950;

  /** Relative to an even share: with six nodes, 22 % of the writes and 60 % of the table. */
  private static final double LED_RATIO_MAX = 1.32;

  private static final double TABLE_RATIO_MAX = 1.2;
  private static final int REPLICAS = 3;
  private static final double SPEED_UP = 1.7;

  /** What one node does, as parts of the whole. */
  private record Share(int node, double ledWrites, double table, double cpuMillisPerRequest) {
    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "node%d: %4.1f %% of led writes, %5.1f %% of the table, %.2f ms CPU per request",
          node,
          100 * ledWrites,
          100 * table,
          cpuMillisPerRequest);
    }
  }

  private ServerCluster cluster;
  private Operator operator;
  private final long began = System.nanoTime();
  private String lastState = "";

  @Test
  void fourNodesDivideTheWorkOfThree(@TempDir Path directory) throws Exception {
    underLoad(directory, FOUNDERS + 1, this::grow);
  }

  @Tag("long")
  @Test
  void sixNodesDivideTheWorkOfThree(@TempDir Path directory) throws Exception {
    underLoad(directory, NODES, CAP == 0 ? this::grow : this::growAndCompareRates);
  }

  @Tag("long")
  @Test
  void sixNodesShrinkToThree(@TempDir Path directory) throws Exception {
    underLoad(
        directory,
        NODES,
        writers -> {
          grow(writers);
          // Two founders go too, so the metadata group must change its voters.
          List.of(0, 4, 1).forEach(node -> remove(node, writers));
          awaitRest(writers);
          print(operator.command(0, "cluster status"));
          operator
              .groups()
              .values()
              .forEach(group -> assertEquals(Set.of(2, 3, 5), group.replicas(), group.toString()));
          assertEquals(FOUNDERS, leadersOf(operator.partitions(TABLE)));
        });
  }

  /** Follows the manual. */
  private void remove(int node, Writers writers) {
    operator.command(0, "cluster drain node" + node);
    Patience.await(
        () -> "node" + node + " is drained: " + operator.groups(),
        () ->
            operator.groups().values().stream()
                .noneMatch(group ->
                    !group.isLed()
                        || group.leader() == node
                        || (group.id() != 0 && group.replicas().contains(node))));
    operator.avoid(Set.of(node));
    writers.awaitMore(KEYS);
    assertEquals(0, cluster.nodes().get(node).terminate());
    operator.command(0, "cluster remove node" + node);
    operator.awaitHealthy();
    print("node" + node + " is removed: " + writers);
  }

  private void underLoad(Path directory, int size, Consumer<Writers> scenario) throws Exception {
    Map<String, String> settings = new HashMap<>(QuickBalancer.SETTINGS);
    settings.put("PARTITA_BALANCE_MIN_SIZE", "0.1M");
    settings.put("PARTITA_BALANCE_MIN_LOAD", "10");
    List<Host> hosts = Collections.nCopies(size, Host.STEADY.with(settings));
    try (ServerCluster nodes = ServerCluster.found(FOUNDERS, hosts, directory, "--test-controls");
        Operator ofNodes = new Operator(nodes)) {
      cluster = nodes;
      operator = ofNodes;
      operator.createTable(TABLE, "'BillingMode':'PAY_PER_REQUEST'");
      try (Writers writers =
          new Writers(operator, TABLE, CLIENTS, KEYS, WRITES_PER_SECOND, ITEM_BYTES)) {
        scenario.accept(writers);
        writers.verify();
        System.out.println(writers);
      } finally {
        operator.writeLogs("GrowthTest");
      }
      assertTrue(operator.post("check-index", "{}").required("Consistent").asBoolean());
      assertEquals(
          List.of(),
          nodes.nodes().stream()
              .flatMap(node -> node.output().stream())
              .filter(line -> line.contains(" ERROR "))
              .toList());
    }
  }

  private void grow(Writers writers) {
    writers.awaitMore(KEYS);
    cluster.startOthers();
    awaitDivided(writers);
  }

  private void growAndCompareRates(Writers writers) {
    awaitRest(writers);
    print("three nodes", measure(writers));
    operator.command(0, "cluster balance --pause");
    operator.awaitNoMoves();
    double three = cappedRate("three nodes", writers);

    cluster.startOthers();
    operator.awaitHealthy();
    double withoutMoves = cappedRate("six nodes without moves", writers);
    operator.command(0, "cluster balance --resume");
    awaitDivided(writers);

    operator.command(0, "cluster balance --pause");
    double six = cappedRate("six nodes", writers);
    writers.setHot(true);
    double hot = cappedRate("six nodes, one hot key", writers);

    assertTrue(three > 0.75 * FOUNDERS * CAP, "three nodes were not evenly loaded: " + three);
    assertTrue(six >= SPEED_UP * three, "six nodes: " + six + ", three: " + three);
    assertTrue(withoutMoves < 1.2 * three, "without moves: " + withoutMoves);
    assertTrue(hot < 1.2 * CAP, "one hot key: " + hot);
  }

  /** Writes per second while the clients ask for more than the caps allow. */
  private double cappedRate(String what, Writers writers) {
    operator.command(0, "admin cap-writes " + CAP);
    writers.limit(2 * NODES * CAP);
    writers.awaitMore(2L * CLIENTS);
    long first = writers.writes();
    long start = System.nanoTime();
    Patience.await("ten seconds", () -> System.nanoTime() - start > 10e9);
    double rate = (double) (writers.writes() - first) * 1e9 / (double) (System.nanoTime() - start);
    writers.limit(WRITES_PER_SECOND);
    operator.post("test-controls/reset", "{}");
    System.out.printf(Locale.ROOT, "%s, %d led writes a second each: %.0f/s%n", what, CAP, rate);
    return rate;
  }

  private boolean isAtRest() {
    JsonNode status = operator.get("cluster");
    String state = status.path("Balancer").asText() + " " + status.path("BalancerDetail").asText();
    if (!state.equals(lastState)) {
      lastState = state;
      print(state);
    }
    return status.path("Balancer").asText().equals("BALANCED")
        && status.path("Moves").isEmpty()
        && status.required("Verdict").asText().equals("healthy");
  }

  private void awaitRest(Writers writers) {
    Patience.await(
        () -> "the balancer rests: " + operator.get("cluster/balance-plan"),
        () -> {
          boolean wasAtRest = isAtRest();
          writers.awaitMore(wasAtRest ? KEYS : WRITES_PER_SECOND);
          return wasAtRest && isAtRest();
        });
  }

  private void awaitDivided(Writers writers) {
    long start = System.nanoTime();
    int size = cluster.nodes().size();
    AtomicReference<List<Share>> shares = new AtomicReference<>(List.of());
    Patience.await(
        () -> "the work is divided: " + shares + operator.get("cluster/balance-plan"),
        () -> {
          writers.awaitMore(WRITES_PER_SECOND);
          if (!isAtRest()) {
            return false;
          }
          List<Partition> before = operator.partitions(TABLE);
          if (leadersOf(before) < size / LED_RATIO_MAX) {
            return false;
          }
          shares.set(measure(writers));
          print(
              "after " + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s",
              shares.get());
          return shares.get().stream()
                  .allMatch(node ->
                      node.ledWrites() <= LED_RATIO_MAX / size
                          && node.table() <= TABLE_RATIO_MAX * REPLICAS / size)
              && ids(before).equals(ids(operator.partitions(TABLE)))
              && isAtRest();
        });
    System.out.println(operator.command(0, "cluster partitions " + TABLE));
    System.out.println(operator.command(0, "cluster status"));
  }

  private static List<Long> ids(List<Partition> partitions) {
    return partitions.stream().map(Partition::id).toList();
  }

  private long leadersOf(List<Partition> partitions) {
    return operator.groups().values().stream()
        .filter(group -> partitions.stream().anyMatch(each -> each.group() == group.id()))
        .filter(Group::isLed)
        .map(Group::leader)
        .distinct()
        .count();
  }

  private void print(String line) {
    System.out.println(Duration.ofNanos(System.nanoTime() - began).toSeconds() + " s: " + line);
  }

  private static void print(String title, List<Share> shares) {
    System.out.println(
        title
            + shares.stream()
                .map(Share::toString)
                .collect(Collectors.joining("\n  ", ":\n  ", "")));
  }

  /** Measures while each key is written twice. */
  private List<Share> measure(Writers writers) {
    double[] ledBefore = ledWrites();
    double[] cpuBefore = cpuMillis();
    long first = writers.writes();
    writers.awaitMore(2L * KEYS);
    double[] cpu = cpuMillis();
    double requests = (double) (writers.writes() - first);
    double[] led = ledWrites();
    double allLed = IntStream.range(0, led.length).mapToDouble(n -> led[n] - ledBefore[n]).sum();
    List<Partition> partitions = operator.partitions(TABLE);
    Map<Integer, Group> groups = operator.groups();
    double bytes = partitions.stream().mapToDouble(each -> (double) each.bytes()).sum();
    return IntStream.range(0, led.length)
        .mapToObj(node ->
            new Share(
                node,
                (led[node] - ledBefore[node]) / allLed,
                partitions.stream()
                        .filter(each -> groups.get(each.group()).replicas().contains(node))
                        .mapToDouble(each -> (double) each.bytes())
                        .sum()
                    / bytes,
                (cpu[node] - cpuBefore[node]) / requests))
        .toList();
  }

  /** Each write costs one unit, which the leader that executes it counts. */
  private double[] ledWrites() {
    return IntStream.range(0, cluster.nodes().size())
        .mapToDouble(node ->
            operator.metric(
                node, "partita_consumed_units_total{table=\"" + TABLE + "\"", "access=\"write\""))
        .toArray();
  }

  private double[] cpuMillis() {
    return cluster.nodes().stream()
        .map(node -> ProcessHandle.of(node.pid()).orElseThrow().info().totalCpuDuration())
        .mapToDouble(time -> (double) time.orElse(Duration.ZERO).toMillis())
        .toArray();
  }
}
