package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.regions.TestRegions;
import dev.partita.testing.LoopbackServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;

/**
 * On six nodes, the items of moves, archives, exports, Kinesis destinations and global tables
 * bypass the metadata leader, and all of that work continues after a failover.
 */
@Tag("slow")
@Tag("long")
class SpreadWorkTest {
  private static final int NODES = 6;
  private static final int ITEMS = 80;
  private static final int ITEM_BYTES = 100_000;
  private static final String HERE = "us-east-1";
  private static final String THERE = "eu-west-1";

  @TempDir private Path directory;
  @AutoClose private KinesisStream kinesis;
  @AutoClose private ServerProcess otherRegion;
  @AutoClose private DynamoDbClient there;
  @AutoClose private ServerCluster cluster;
  @AutoClose private Operator operator;
  private final Random random = new Random(1);
  private final Map<String, Integer> counts = new HashMap<>();

  @BeforeEach
  void start() throws Exception {
    assumeTrue(LoopbackServer.find("kinesalite").isPresent(), "kinesalite is not on the PATH");
    kinesis = new KinesisStream(directory);
    Files.createDirectories(directory.resolve("objects/exports"));
    Path certificates = TestRegions.certificates(directory.resolve("links"), HERE, THERE);
    List<Integer> ports = TestRegions.freePorts(NODES + 1);
    otherRegion =
        ServerProcess.start(
            directory.resolve("there"),
            "--region=" + THERE,
            "--link-listen=127.0.0.1:" + ports.getLast(),
            "--link-certificates=" + certificates,
            ports.stream()
                .limit(NODES)
                .map(port -> HERE + "=127.0.0.1:" + port)
                .collect(Collectors.joining(",", "--links=", "")));
    there = SdkClients.of(otherRegion.address());
    Host host =
        Host.STEADY
            .with(LoopbackServer.ENVIRONMENT)
            .with(QuickBalancer.SETTINGS)
            .with(
                Map.of(
                    "PARTITA_KINESIS_ENDPOINT", kinesis.endpoint().toString(),
                    "PARTITA_LINKS", THERE + "=127.0.0.1:" + ports.getLast(),
                    "PARTITA_LINK_CERTIFICATES", certificates.toString()));
    List<Host> hosts =
        ports.stream()
            .limit(NODES)
            .map(port -> host.with(Map.of("PARTITA_LINK_LISTEN", "127.0.0.1:" + port)))
            .toList();
    cluster = ServerCluster.start(hosts, directory);
    operator = new Operator(cluster);
    operator.awaitHealthy();
    operator.command(0, "cluster balance --pause");
  }

  @AfterEach
  void writeLogs() throws IOException {
    if (operator != null) {
      operator.writeLogs("SpreadWorkTest");
    }
  }

  @Test
  void theMetadataLeaderCarriesNoItemsAndItsLossStopsNothing() {
    int leader = awaitStableLeaders();
    operator.avoid(Set.of(leader));
    List<Integer> others =
        IntStream.rangeClosed(1, NODES)
            .filter(id -> operator.leader(id) != leader)
            .boxed()
            .toList();
    String large = createTable("large", others.get(0));
    int own =
        IntStream.rangeClosed(1, NODES).filter(id -> !others.contains(id)).findAny().orElseThrow();
    String local = createTable("local", own);
    double before = receivedBytes(leader);

    IntStream.range(0, ITEMS).forEach(number -> put(large, "item" + number, ITEM_BYTES));
    move(large, others.get(1));
    awaitEverywhere(large, "moved");
    String backup =
        operator
            .call("CreateBackup", "{'TableName':'large','BackupName':'daily'}")
            .at("/BackupDetails/BackupArn")
            .asText();
    await("DescribeBackup", "{'BackupArn':'" + backup + "'}", "\"AVAILABLE\"");
    assertEquals(ITEMS + 1, exportedItems(startExport(large)));

    // Six copies have passed: the move, two archives, the export, Kinesis and the other region.
    double copies = (receivedBytes(leader) - before) / ITEMS / ITEM_BYTES;
    System.out.printf(Locale.ROOT, "the metadata leader received %.3f of the table%n", copies);
    assertTrue(copies < 0.5, "the metadata leader received " + copies + " of the table");
    assertReportedOnlyBy(large, operator.leader(others.get(1)));
    assertReportedOnlyBy(local, leader);

    String export = startExport(large);
    cluster.kill(leader);
    System.out.println("without the metadata leader:");
    awaitEverywhere(large, "leader lost");
    awaitEverywhere(local, "leader lost");
    assertEquals(ITEMS + 1, exportedItems(export));

    cluster.relaunch(leader);
    operator.awaitHealthy();
    export = startExport(large);
    cluster.kill(operator.leader(others.get(1)));
    System.out.println("without the owner:");
    awaitEverywhere(large, "owner lost");
    assertEquals(ITEMS + 2, exportedItems(export));
    assertComplete(large);
    assertComplete(local);
  }

  /** Returns the metadata leader once each node leads a data group. */
  private int awaitStableLeaders() {
    Patience.await(
        () -> "each node leads a group: " + operator.groups(),
        () -> IntStream.rangeClosed(1, NODES).map(operator::leader).distinct().count() == NODES);
    return operator.leader(0);
  }

  private double receivedBytes(int node) {
    return operator.metric(node, "partita_peers_received_bytes_total", "");
  }

  /** Creates a table in one group, with recovery, a Kinesis destination and a replica. */
  private String createTable(String table, int group) {
    operator.createTable(table, "'BillingMode':'PAY_PER_REQUEST'");
    move(table, group);
    String name = "{'TableName':'" + table + "'";
    operator.call(
        "UpdateContinuousBackups",
        name + ",'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
    operator.call(
        "EnableKinesisStreamingDestination", name + ",'StreamArn':'" + KinesisStream.ARN + "'}");
    await("DescribeKinesisStreamingDestination", name + "}", "\"ACTIVE\"");
    operator.call(
        "UpdateTable", name + ",'ReplicaUpdates':[{'Create':{'RegionName':'" + THERE + "'}}]}");
    await("DescribeTable", name + "}", "\"ReplicaStatus\":\"ACTIVE\"");
    return table;
  }

  private void move(String table, int group) {
    operator.partitions(table).stream()
        .filter(partition -> partition.group() != group)
        .forEach(partition -> operator.post("cluster/move", Operator.move(partition, group)));
    operator.awaitNoMoves();
    operator.partitions(table).forEach(partition -> assertEquals(group, partition.group()));
  }

  private JsonNode await(String operation, String body, String expected) {
    return Patience.awaitValue(
        () -> expected + " in " + operator.call(operation, body),
        () ->
            Optional.of(operator.call(operation, body))
                .filter(response -> response.toString().contains(expected)));
  }

  private void put(String table, String key, int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    operator.call(
        "PutItem",
        "{'TableName':'%s','Item':{'p':{'S':'%s'},'v':{'B':'%s'}}}"
            .formatted(table, key, Base64.getEncoder().encodeToString(value)));
    counts.merge(table, 1, Integer::sum);
  }

  /** Writes an item, waits until each destination has it, and prints how long that took. */
  private void awaitEverywhere(String table, String key) {
    long start = System.nanoTime();
    put(table, key, 1);
    long written = System.nanoTime();
    Map<String, AttributeValue> item = Map.of("p", AttributeValue.fromS(key));
    Patience.await(
        key + " in the other region",
        () -> there.getItem(get -> get.tableName(table).key(item)).hasItem());
    long replicated = System.nanoTime();
    Patience.await(key + " in Kinesis", () -> kinesis.has(table, key));
    System.out.printf(
        "  %s, %s: written after %d ms, replicated after %d ms, in Kinesis after %d ms%n",
        table,
        key,
        (written - start) / 1_000_000,
        (replicated - start) / 1_000_000,
        (System.nanoTime() - start) / 1_000_000);
  }

  private String startExport(String table) {
    String arn = "arn:aws:dynamodb:" + HERE + ":000000000000:table/" + table;
    return operator
        .call("ExportTableToPointInTime", "{'TableArn':'" + arn + "','S3Bucket':'exports'}")
        .at("/ExportDescription/ExportArn")
        .asText();
  }

  private int exportedItems(String export) {
    JsonNode ended = await("DescribeExport", "{'ExportArn':'" + export + "'}", "EndTime");
    assertEquals(
        "COMPLETED", ended.at("/ExportDescription/ExportStatus").asText(), ended::toString);
    return ended.at("/ExportDescription/ItemCount").asInt();
  }

  private void assertReportedOnlyBy(String table, int owner) {
    for (String metric : List.of("partita_recovery_lag_seconds", "partita_replication_failing")) {
      List<Integer> reporting =
          IntStream.range(0, NODES)
              .filter(node ->
                  operator
                      .getOnce(node, "metrics")
                      .body()
                      .lines()
                      .anyMatch(
                          line -> line.startsWith(metric) && line.contains('"' + table + '"')))
              .boxed()
              .toList();
      assertEquals(List.of(owner), reporting, metric);
    }
    assertEquals(
        1,
        operator.get("regions").findValuesAsText("TableName").stream()
            .filter(table::equals)
            .count(),
        () -> operator.get("regions").toString());
  }

  private void assertComplete(String table) {
    assertEquals(counts.get(table), exportedItems(startExport(table)));
    assertEquals(
        counts.get(table),
        there.scanPaginator(scan -> scan.tableName(table).select("COUNT")).stream()
            .mapToInt(ScanResponse::count)
            .sum());
  }
}
