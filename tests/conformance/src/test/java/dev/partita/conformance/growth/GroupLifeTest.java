package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes with 1 GiB each add and retire groups, and are killed. Processor time is printed,
 * never asserted. CONTRIBUTING.md lists the properties for the full size.
 */
@Tag("slow")
class GroupLifeTest {
  private static final int NODES = 3;
  private static final long MEMORY_BYTES = 1L << 30;
  private static final int IDLE = Integer.getInteger("partita.groups.idle", 3);
  private static final int RETIRED = Integer.getInteger("partita.groups.retired", 4);
  private static final int REST_SECONDS = Integer.getInteger("partita.groups.seconds", 0);
  private static final int FAULTS = Integer.getInteger("partita.groups.faults", 0);
  private static final int AT_ONCE = 20;
  private static final int ITEMS = 40;

  /** Pools of threads and connections grow and shrink by themselves. */
  private static final int NOISE = 10;

  private final List<String> tables = new ArrayList<>();

  @Test
  void groupsComeAndGoWithoutLossOrLeak(@TempDir Path directory) throws Exception {
    assumeTrue(Files.isDirectory(Path.of("/proc/self/task")), "needs Linux");
    Host host = new Host("127.0.0.1", Map.of("PARTITA_MEMORY", "1G", "_JAVA_OPTIONS", "-Xmx384m"));
    try (ServerCluster cluster =
            ServerCluster.start(
                Collections.nCopies(NODES, host), directory, "--replication-groups", "1");
        Operator operator = new Operator(cluster)) {
      try {
        operator.post("cluster/pause-balancer", "{}");
        addAndRetire(cluster, operator);
        double before = restingMillis(cluster, 1);
        List<Integer> added = add(operator, IDLE - 1);
        double after = restingMillis(cluster, IDLE);
        if (REST_SECONDS > 0) {
          System.out.printf("%.2f ms per second and replica%n", (after - before) / (IDLE - 1));
        }
        for (ServerProcess node : cluster.nodes()) {
          long peak = node.residentPeakBytes().orElseThrow();
          System.out.printf("peak memory %d MiB%n", peak >> 20);
          assertTrue(peak <= MEMORY_BYTES, peak + " bytes");
        }
        retireWhileANodeIsDownAndKillAll(cluster, operator, List.of(added.getLast()));
        Random random = new Random(Long.getLong("partita.seed", 1));
        for (int round = 0; round < FAULTS; round++) {
          harmAFounding(cluster, operator, round, random);
        }
      } finally {
        operator.writeLogs("groups");
      }
    }
  }

  private static List<Integer> add(Operator operator, int count) {
    List<CompletableFuture<Integer>> added = new ArrayList<>();
    for (int group = 0; group < count; group++) {
      added.add(
          CompletableFuture.supplyAsync(
              () -> operator.post("cluster/add-group", "{}").required("Group").asInt(),
              Thread::startVirtualThread));
    }
    return added.stream().map(CompletableFuture::join).toList();
  }

  private static void retire(Operator operator, List<Integer> groups) {
    groups.forEach(group -> operator.post("cluster/retire-group", "{'Group':" + group + "}"));
    Patience.await("they are retired", () -> Collections.disjoint(live(operator), groups));
  }

  private static Set<Integer> live(Operator operator) {
    Set<Integer> groups = new TreeSet<>(Set.of(0));
    operator
        .get("cluster/groups")
        .get("Groups")
        .forEach(its -> groups.add(its.get("Group").asInt()));
    return groups;
  }

  /** The first batch lets the pools grow. */
  private static void addAndRetire(ServerCluster cluster, Operator operator) {
    List<Use> before = List.of();
    int batch = Math.min(AT_ONCE, RETIRED / 2);
    for (int done = 0; done < RETIRED; done += batch) {
      retire(operator, add(operator, batch));
      awaitOnlyLiveFiles(cluster, operator);
      before = before.isEmpty() ? cluster.nodes().stream().map(Use::of).toList() : before;
    }
    for (int node = 0; node < NODES; node++) {
      ServerProcess process = cluster.nodes().get(node);
      Use first = before.get(node);
      Patience.await(() -> first + " became " + Use.of(process), () -> Use.of(process).fits(first));
      System.out.printf("%s, and %s after %d groups%n", first, Use.of(process), RETIRED);
    }
  }

  /** {@code deletedFiles} are replicas' files that are still open. */
  private record Use(int threads, int files, long deletedFiles) {
    static Use of(ServerProcess node) {
      Path process = Path.of("/proc/" + node.pid());
      List<Path> files = list(process.resolve("fd"));
      return new Use(
          list(process.resolve("task")).size(),
          files.size(),
          files.stream().filter(Use::isDeleted).count());
    }

    private static boolean isDeleted(Path descriptor) {
      try {
        return Files.readSymbolicLink(descriptor).toString().matches(".*/node\\d/.* \\(deleted\\)");
      } catch (IOException closed) {
        return false;
      }
    }

    boolean fits(Use before) {
      return threads <= before.threads + NOISE
          && files <= before.files + NOISE
          && deletedFiles == 0;
    }
  }

  private static List<Path> list(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The groups of which a node has a store, a replica record or a log. */
  private static Set<Integer> stored(Path data) {
    return Stream.of("groups", "replicas", "logs")
        .flatMap(kind -> list(data.resolve(kind)).stream())
        .map(entry -> entry.getFileName().toString())
        .filter(name -> name.matches("\\d+|[-0-9a-f]{36}"))
        .map(name ->
            name.contains("-")
                ? Integer.parseInt(name.substring(name.lastIndexOf('-') + 1), 16)
                : Integer.parseInt(name))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static void awaitOnlyLiveFiles(ServerCluster cluster, Operator operator) {
    for (int node = 0; node < NODES; node++) {
      Path data = cluster.dataDirectory(node);
      Patience.await(
          () -> data + " has " + stored(data) + ", not " + live(operator),
          () -> stored(data).equals(live(operator)));
    }
  }

  /** The processor time that an average node uses each second, after as long a time to settle. */
  private static double restingMillis(ServerCluster cluster, int groups)
      throws InterruptedException {
    if (REST_SECONDS == 0) {
      return 0;
    }
    Thread.sleep(Duration.ofSeconds(REST_SECONDS));
    long before = processorMillis(cluster);
    Thread.sleep(Duration.ofSeconds(REST_SECONDS));
    double millis = (processorMillis(cluster) - before) / (double) (NODES * REST_SECONDS);
    System.out.printf("%d idle groups: %.1f ms per second and node%n", groups, millis);
    return millis;
  }

  private static long processorMillis(ServerCluster cluster) {
    return cluster.nodes().stream()
        .map(node -> ProcessHandle.of(node.pid()).orElseThrow().info().totalCpuDuration())
        .mapToLong(time -> time.orElseThrow().toMillis())
        .sum();
  }

  private void retireWhileANodeIsDownAndKillAll(
      ServerCluster cluster, Operator operator, List<Integer> empty) {
    cluster.kill(2);
    retire(operator, empty);
    Set<Integer> used = fill(operator);
    assertTrue(used.stream().anyMatch(group -> group > RETIRED), used::toString);
    assertTrue(stored(cluster.dataDirectory(2)).containsAll(empty));
    cluster.killAll();
    IntStream.range(0, NODES).forEach(cluster::relaunch);
    check(cluster, operator);
  }

  /** Writes a new table, and returns its groups. */
  private Set<Integer> fill(Operator operator) {
    String table = "table" + tables.size();
    tables.add(table);
    operator.createTable(table, "'BillingMode':'PAY_PER_REQUEST'");
    for (int key = 0; key < ITEMS; key++) {
      operator.call("PutItem", "{'TableName':'%s','Item':{'p':{'S':'%d'}}}".formatted(table, key));
    }
    return operator.partitions(table).stream()
        .map(Operator.Partition::group)
        .collect(Collectors.toSet());
  }

  private void check(ServerCluster cluster, Operator operator) {
    cluster.nodes().forEach(node -> assertTrue(node.awaitReady(), node.output()::toString));
    operator.awaitHealthy();
    awaitOnlyLiveFiles(cluster, operator);
    for (String table : tables) {
      String scan = "{'TableName':'%s','ConsistentRead':true,'Select':'COUNT'}".formatted(table);
      assertEquals(ITEMS, operator.call("Scan", scan).required("Count").asInt());
    }
  }

  /** In turn: empties the disk of a node, kills all nodes, or kills one, while a group is added. */
  private void harmAFounding(ServerCluster cluster, Operator operator, int round, Random random)
      throws InterruptedException {
    Set<Integer> before = stored(cluster.dataDirectory(0));
    Thread adding = Thread.startVirtualThread(() -> operator.postOnce("cluster/add-group", "{}"));
    Patience.await(
        "the founding begins",
        () -> !adding.isAlive() || !stored(cluster.dataDirectory(0)).equals(before));
    Thread.sleep(random.nextInt(500));
    int node = random.nextInt(NODES);
    switch (round % 3) {
      case 0 -> cluster.loseDisk(node);
      case 1 -> cluster.killAll();
      default -> cluster.kill(node);
    }
    IntStream.range(0, NODES)
        .filter(each -> !cluster.nodes().get(each).isAlive())
        .forEach(cluster::relaunch);
    adding.join();
    Patience.await(
        "no group is founding", () -> !operator.get("cluster/groups").toString().contains("FOUND"));
    check(cluster, operator);
    System.out.printf("fault %d left the groups %s%n", round, live(operator));
    fill(operator);
  }
}
