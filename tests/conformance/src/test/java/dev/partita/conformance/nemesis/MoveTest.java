package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.SmallDisk;
import dev.partita.conformance.StreamReader;
import dev.partita.conformance.growth.Operator;
import dev.partita.conformance.growth.Operator.Group;
import dev.partita.conformance.growth.Operator.Partition;
import dev.partita.conformance.growth.Writers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * Partitions move in a cluster of five nodes, in which a group can lose its quorum alone. With
 * {@code -Dpartita.moves.full=true} it moves 200 MB and checks how long writes wait.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MoveTest {
  private static final boolean FULL = Boolean.getBoolean("partita.moves.full");
  private static final int MEGABYTES = FULL ? 200 : 8;
  private static final int NODES = 5;
  private static final int GROUPS = 3;
  private static final int LARGE_ITEM_BYTES = 400_000;
  private static final long FREE_BYTES_WHEN_FULL = 16 << 20;
  private static final String ONE_PARTITION =
      "'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}";

  private final long seed = Seeds.next("MoveTest");
  private final List<SmallDisk> disks = new ArrayList<>();
  private ServerCluster cluster;
  private Operator operator;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    for (int node = 0; node < NODES; node++) {
      Path data = Files.createDirectory(directory.resolve(Control.name(node)));
      SmallDisk disk = SmallDisk.mountIfPermitted(data, 384 + 5 * MEGABYTES);
      if (disk != null) {
        disks.add(disk);
      }
    }
    cluster =
        ServerCluster.startSteady(
            NODES, directory, "--replication-groups=" + GROUPS, "--memory=512M", "--test-controls");
    operator = new Operator(cluster);
    operator.post("cluster/pause-balancer", "{}");
  }

  @BeforeEach
  void reset() {
    operator.avoid(Set.of());
    operator.post("test-controls/reset", "{}");
    operator.awaitHealthy();
  }

  @AfterEach
  void writeLogs() throws IOException {
    operator.writeLogs("MoveTest");
  }

  @AfterAll
  void stop() {
    try {
      if (cluster != null) {
        cluster.close();
        operator.close();
      }
    } finally {
      disks.forEach(SmallDisk::close);
    }
  }

  private Partition only(String table) {
    List<Partition> partitions = operator.partitions(table);
    assertEquals(1, partitions.size(), partitions::toString);
    return partitions.getFirst();
  }

  private static int next(Partition partition) {
    return partition.group() % GROUPS + 1;
  }

  private String move(int exitCode, Partition partition, int target) {
    return operator.command(
        exitCode,
        "cluster move %s %d --to %d".formatted(partition.table(), partition.id(), target));
  }

  private void moveOverHttp(String table, int target) {
    String request = Operator.move(only(table), target);
    // After a failover, a request that failed may have started the move.
    Patience.await(
        "the move starts: " + request,
        () ->
            operator.postOnce("cluster/move", request).status() == 200
                || !operator.get("cluster/moves").required("Moves").isEmpty()
                || only(table).group() == target);
    operator.awaitNoMoves();
    assertEquals(target, only(table).group(), () -> operator.get("cluster/moves").toString());
  }

  @Test
  @Order(1)
  void aRepeatedTransactionCountsOnceAfterTwoMovesAndASplit() {
    operator.createTable("counted", ONE_PARTITION);
    String key = "'TableName':'counted','Key':{'p':{'S':'counter'}}";
    String transaction =
        "{'ClientRequestToken':'once','TransactItems':[{'Update':{"
            + key
            + ",'UpdateExpression':'ADD n :one','ExpressionAttributeValues':{':one':{'N':'1'}}}}]}";
    Operator.succeed(() -> operator.callOnce(0, "TransactWriteItems", transaction));
    for (int moves = 0; moves < 2; moves++) {
      Partition partition = only("counted");
      assertTrue(move(0, partition, next(partition)).contains("in group " + next(partition)));
    }
    operator.post("test-controls/split-partitions", "{'TableName':'counted'}");
    assertEquals(2, operator.partitions("counted").size());
    for (int node = 0; node < NODES; node++) {
      int other = node;
      Operator.succeed(() -> operator.callOnce(other, "TransactWriteItems", transaction));
    }
    assertEquals(
        1, operator.call("GetItem", "{'ConsistentRead':true," + key + "}").at("/Item/n/N").asInt());
    Operator.Response changed =
        operator.callOnce(1, "TransactWriteItems", transaction.replace("'1'", "'2'"));
    assertTrue(changed.body().contains("IdempotentParameterMismatch"), changed::toString);
  }

  @Test
  @Order(2)
  void anOldIteratorReadsEachChangeOnceAndInOrderAfterTenMoves() {
    operator.createTable(
        "streamed",
        ONE_PARTITION
            + ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}");
    String arn =
        operator
            .call("DescribeTable", "{'TableName':'streamed'}")
            .at("/Table/LatestStreamArn")
            .asText();
    try (DynamoDbStreamsClient streams = SdkClients.streams(cluster.nodes().getLast().address());
        Writers writers = new Writers(operator, "streamed", 4, 20, 100)) {
      StreamReader reader = new StreamReader(streams, arn);
      writers.awaitMore(20);
      List<Record> records = new ArrayList<>(reader.next());
      for (int moves = 0; moves < 10; moves++) {
        moveOverHttp("streamed", next(only("streamed")));
        writers.awaitMore(10);
      }
      Map<String, Long> written = writers.verify();
      records.addAll(reader.next());
      Map<String, Long> read = new TreeMap<>();
      for (Record record : records) {
        String key = record.dynamodb().keys().get("p").s();
        long number = Long.parseLong(record.dynamodb().newImage().get("n").n());
        assertEquals(read.merge(key, 1L, Long::sum), number, key);
      }
      assertEquals(written, read);
      System.out.println("ten moves: " + writers);
    }
  }

  /**
   * A group rejects writes when two of its three disks are full; the source has at most one of
   * them. This runs before any restart, after which leaderships return at an unknown time.
   */
  @Test
  @Order(3)
  void aMoveToAFullTargetIsAbandoned() throws Exception {
    assumeTrue(disks.size() == NODES, "full disks need Linux and root");
    operator.createTable("full", ONE_PARTITION);
    Map<Integer, Group> groups = operator.groups();
    Group source = groups.get(only("full").group());
    int metadataLeader = operator.leader(0);
    Group target =
        groups.values().stream()
            .filter(group -> group.id() != 0)
            .filter(group ->
                group.replicas().stream()
                    .anyMatch(node -> node != metadataLeader && !source.replicas().contains(node)))
            .findFirst()
            .orElseThrow();
    List<Integer> full =
        target.replicas().stream()
            .filter(node -> node != metadataLeader)
            .sorted(
                Comparator.comparing((Integer node) -> source.replicas().contains(node))
                    .thenComparing(node -> node == source.leader()))
            .limit(2)
            .toList();
    String output = abandon("full", target.id(), () -> fill(full, source.id(), target.id()));
    assertTrue(output.contains("is full"), output);
  }

  private AutoCloseable fill(List<Integer> nodes, int source, int target) throws IOException {
    for (int node : nodes) {
      long free = Files.getFileStore(disks.get(node).directory()).getUsableSpace();
      disks.get(node).fill(filler(node), free - FREE_BYTES_WHEN_FULL);
    }
    for (int node = 0; node < NODES; node++) {
      int asked = node;
      Operator.await(
          () -> "node " + asked + " knows that group " + target + " rejects writes",
          () -> operator.getOnce(asked, "cluster").body().contains(target + " rejects writes"));
    }
    Operator.await(
        () -> "a node with space leads the source", () -> !nodes.contains(operator.leader(source)));
    assertEquals(503, operator.getOnce(nodes.getFirst(), "health/ready").status());
    return () -> {
      for (int node : nodes) {
        Files.delete(filler(node));
      }
    };
  }

  private Path filler(int node) {
    return disks.get(node).directory().resolve("filler");
  }

  @Test
  @Order(4)
  void aLargePartitionMovesAwayAndStraightBack() {
    operator.createTable("large", ONE_PARTITION);
    int items = MEGABYTES * 1_000_000 / LARGE_ITEM_BYTES;
    IntStream.range(0, items)
        .forEach(
            item -> operator.call("PutItem", "{'TableName':'large','Item':" + large(item) + "}"));
    int home = only("large").group();
    int away = next(only("large"));
    try (Writers writers = new Writers(operator, "large", 4, 100, 50)) {
      long start = System.nanoTime();
      moveOverHttp("large", away);
      moveOverHttp("large", home);
      long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
      writers.awaitMore(20);
      System.out.printf("%d MB away and back in %d ms: %s%n", MEGABYTES, millis, writers);
      assertEquals(0, writers.failures(), writers::toString);
      if (FULL) {
        assertTrue(writers.longest().toMillis() < 1_000, writers::toString);
      }
      Patience.await(
          () -> "the space is freed: " + dataFileBytes(away) + " and " + dataFileBytes(home),
          () ->
              dataFileBytes(away).stream().allMatch(bytes -> bytes < MEGABYTES * 100_000L)
                  && dataFileBytes(home).stream()
                      .allMatch(bytes -> bytes < MEGABYTES * 1_500_000L));
      restart(FULL ? Set.of(0, 1, 2, 3, 4) : Set.of(operator.leader(home)));
      writers.verify();
    }
    for (int item = 0; item < items; item++) {
      String key = "{'TableName':'large','ConsistentRead':true,'Key':{'p':{'S':'" + item + "'}}}";
      assertTrue(
          value(item).equals(operator.call("GetItem", key).at("/Item/v/B").asText()),
          "item " + item);
    }
    new Aftermath(cluster, "away and back").checkReplicas();
    operator.call("DeleteTable", "{'TableName':'large'}");
  }

  private String value(int item) {
    byte[] bytes = new byte[LARGE_ITEM_BYTES];
    new Random(seed + item).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  private String large(int item) {
    return "{'p':{'S':'" + item + "'},'v':{'B':'" + value(item) + "'}}";
  }

  private List<Long> dataFileBytes(int group) {
    return IntStream.range(0, NODES)
        .mapToObj(node -> cluster.dataDirectory(node).resolve("groups/" + group).toFile())
        .map(SpaceReclaimTest::dataFileBytes)
        .toList();
  }

  private void restart(Set<Integer> nodes) {
    nodes.forEach(cluster::kill);
    nodes.forEach(cluster::relaunch);
    nodes.forEach(node -> assertTrue(cluster.nodes().get(node).awaitReady()));
    operator.awaitHealthy();
  }

  /** Harms nodes, and returns what heals them. */
  private interface Harm {
    AutoCloseable apply() throws IOException, InterruptedException;
  }

  /** Freezes two replicas of the target, of which at most one node has the source too. */
  @Tag("long")
  @Test
  @Order(5)
  void aMoveToADeadTargetIsAbandoned() throws Exception {
    operator.createTable("dead", ONE_PARTITION);
    Map<Integer, Group> groups = operator.groups();
    Set<Integer> source = groups.get(only("dead").group()).replicas();
    Group target =
        groups.values().stream()
            .filter(group -> group.id() != 0)
            .min(
                Comparator.comparingLong(
                    group -> group.replicas().stream().filter(source::contains).count()))
            .orElseThrow();
    List<Integer> harmed =
        target.replicas().stream().sorted(Comparator.comparing(source::contains)).limit(2).toList();
    assertFalse(source.containsAll(harmed), groups::toString);
    List<ServerProcess> frozen = harmed.stream().map(cluster.nodes()::get).toList();
    operator.avoid(Set.copyOf(harmed));
    String output =
        abandon(
            "dead",
            target.id(),
            () -> {
              frozen.forEach(ServerProcess::pause);
              return () -> frozen.forEach(ServerProcess::resume);
            });
    assertTrue(output.contains("accepted no data"), output);
  }

  /** Harms the target during the copy, then moves again. Returns the first command's output. */
  private String abandon(String table, int target, Harm harm) throws Exception {
    Partition partition = only(table);
    try (Writers writers = new Writers(operator, table, 2, 10, 20)) {
      writers.awaitMore(10);
      operator.post("test-controls/hold-moves", "{'Phase':'CATCHING_UP'}");
      CompletableFuture<String> command =
          CompletableFuture.supplyAsync(
              () -> move(1, partition, target), Thread::startVirtualThread);
      MoveKills.awaitPhase(operator, "CATCHING_UP");
      try (AutoCloseable _ = harm.apply()) {
        long start = System.nanoTime();
        operator.postOnce("test-controls/hold-moves", "{'Phase':'off'}");
        Patience.await(() -> "the command ends: " + operator.get("cluster/moves"), command::isDone);
        System.out.printf("after %.1f s: %s", (System.nanoTime() - start) / 1e9, command.join());
        assertEquals(partition.id(), only(table).id());
        writers.awaitMore(10);
      }
      reset();
      operator.awaitNoMoves();
      moveOverHttp(table, target);
      writers.verify();
      return command.join();
    }
  }
}
