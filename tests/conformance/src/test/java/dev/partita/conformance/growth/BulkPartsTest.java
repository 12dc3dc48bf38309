package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Six nodes share backups, restores, exports and imports, which survive kills and moves. */
@Tag("slow")
@Tag("long")
class BulkPartsTest {
  private static final int NODES = 6;
  private static final int ITEMS = 1_500;
  private static final int ITEM_BYTES = 6_000;

  /** Gives each group two partitions. */
  private static final String THROUGHPUT =
      "'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':11999}";

  @TempDir private Path directory;
  @AutoClose private ServerCluster cluster;
  @AutoClose private Operator operator;
  private final Map<String, Integer> items = new TreeMap<>();

  @BeforeEach
  void start() throws Exception {
    Files.createDirectories(directory.resolve("objects/lake"));
    cluster = ServerCluster.startSteady(NODES, directory);
    operator = new Operator(cluster);
    operator.awaitHealthy();
    operator.command(0, "cluster balance --pause");
    Operator.await(() -> "each node leads a data group: " + operator.groups(), this::spreadLeaders);
    operator.createTable("source", THROUGHPUT);
    Random random = new Random(1);
    byte[] noise = new byte[ITEM_BYTES];
    for (int first = 0; first < ITEMS; first += 25) {
      List<String> puts = new ArrayList<>();
      for (int number = first; number < first + 25; number++) {
        random.nextBytes(noise);
        String value = Base64.getEncoder().encodeToString(noise);
        items.put("item" + number, value.hashCode());
        puts.add(
            "{'PutRequest':{'Item':{'p':{'S':'item%d'},'v':{'B':'%s'}}}}".formatted(number, value));
      }
      Patience.await(
          "a batch is written",
          () ->
              operator
                  .call("BatchWriteItem", "{'RequestItems':{'source':" + puts + "}}")
                  .path("UnprocessedItems")
                  .isEmpty());
    }
    operator.call(
        "UpdateContinuousBackups",
        "{'TableName':'source','PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}}");
  }

  /**
   * The placement counts the metadata group as a leadership, and may give another node two data
   * groups. Work follows the leaders, so that node would do twice its share.
   */
  private boolean spreadLeaders() {
    List<Operator.Group> groups =
        operator.groups().values().stream().filter(group -> group.id() > 0).toList();
    List<Integer> leaders = groups.stream().map(Operator.Group::leader).toList();
    for (Operator.Group group : groups) {
      Optional<Integer> idle =
          group.replicas().stream().filter(node -> !leaders.contains(node)).findFirst();
      if (!leaders.contains(-1)
          && Collections.frequency(leaders, group.leader()) > 1
          && idle.isPresent()) {
        operator.command(0, "cluster lead node" + idle.get() + " " + group.id());
        return false;
      }
    }
    return !leaders.contains(-1) && Set.copyOf(leaders).size() == NODES;
  }

  @AfterEach
  void writeLogs() throws IOException {
    if (operator != null) {
      operator.writeLogs("BulkPartsTest");
    }
  }

  @Test
  void theNodesShareEachJobAndTheirLossChangesNoResult() {
    String backup = awaitBackup(startBackup());
    assertEven("bytes read for the backup", logged("Scanned a part of archive " + id(backup)));
    startRestore(backup, "restored");
    assertItems("restored");
    assertEven("items loaded by the restore", logged("Restored a part of table restored"));
    assertEven("bytes stored by the restore", stored("restored"));
    String export = awaitExport(startExport());
    assertEven("items exported", logged("Exported a part of table source"));
    startImport(export, "imported");
    assertItems("imported");
    assertEven("records read by the import", logged("Imported a part of table imported"));
    assertEven("bytes stored by the import", stored("imported"));

    // The metadata leader also leads a data group, so a worker dies with the coordinator.
    int victim = operator.leader(0);
    startRestore(backup, "restored-again");
    startImport(export, "imported-again");
    backup = startBackup();
    export = startExport();
    cluster.kill(victim);
    Operator.Partition moved = operator.partitions("source").getFirst();
    cluster.relaunch(victim);
    operator.post("cluster/move", Operator.move(moved, moved.group() % NODES + 1));
    assertItems("restored-again");
    assertItems("imported-again");
    startRestore(awaitBackup(backup), "from-backup");
    startImport(awaitExport(export), "from-export");
    assertItems("from-backup");
    assertItems("from-export");
  }

  private static String id(String arn) {
    return arn.substring(arn.lastIndexOf('/') + 1);
  }

  private String startBackup() {
    return operator
        .call("CreateBackup", "{'TableName':'source','BackupName':'daily'}")
        .at("/BackupDetails/BackupArn")
        .asText();
  }

  private String awaitBackup(String arn) {
    await("DescribeBackup", "{'BackupArn':'" + arn + "'}", "\"AVAILABLE\"");
    return arn;
  }

  private void startRestore(String backup, String table) {
    operator.call(
        "RestoreTableFromBackup",
        "{'BackupArn':'%s','TargetTableName':'%s'}".formatted(backup, table));
  }

  private String startExport() {
    String table = "arn:aws:dynamodb:us-east-1:000000000000:table/source";
    return operator
        .call("ExportTableToPointInTime", "{'TableArn':'" + table + "','S3Bucket':'lake'}")
        .at("/ExportDescription/ExportArn")
        .asText();
  }

  private String awaitExport(String arn) {
    JsonNode ended = await("DescribeExport", "{'ExportArn':'" + arn + "'}", "EndTime");
    assertEquals(ITEMS, ended.at("/ExportDescription/ItemCount").asInt(), ended::toString);
    return arn;
  }

  private void startImport(String export, String table) {
    operator.call(
        "ImportTable",
        """
        {'S3BucketSource':{'S3Bucket':'lake','S3KeyPrefix':'AWSDynamoDB/%s/data/'},
        'InputFormat':'DYNAMODB_JSON','InputCompressionType':'GZIP','TableCreationParameters':{
        'TableName':'%s','AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],%s}}\
        """
            .formatted(id(export), table, THROUGHPUT));
  }

  private JsonNode await(String operation, String body, String expected) {
    Operator.await(
        () -> expected + " in " + operator.call(operation, body),
        () -> operator.call(operation, body).toString().contains(expected));
    return operator.call(operation, body);
  }

  private void assertItems(String table) {
    String name = "{'TableName':'" + table + "'";
    await("DescribeTable", name + "}", "\"TableStatus\":\"ACTIVE\"");
    Map<String, Integer> found = new TreeMap<>();
    String start = "";
    do {
      JsonNode page = operator.call("Scan", name + ",'ConsistentRead':true" + start + "}");
      page.required("Items")
          .forEach(
              item -> found.put(item.at("/p/S").asText(), item.at("/v/B").asText().hashCode()));
      start =
          page.has("LastEvaluatedKey")
              ? ",'ExclusiveStartKey':" + page.get("LastEvaluatedKey")
              : "";
    } while (!start.isEmpty());
    assertEquals(items, found, table);
  }

  /** By node, the sum over the log lines of its finished parts. */
  private Supplier<long[]> logged(String start) {
    Pattern line = Pattern.compile(Pattern.quote(start) + " with (\\d+)");
    return () ->
        cluster.nodes().stream()
            .mapToLong(node ->
                line.matcher(String.join("\n", node.output()))
                    .results()
                    .mapToLong(each -> Long.parseLong(each.group(1)))
                    .sum())
            .toArray();
  }

  /** By node, the bytes of a table in its replicas. */
  private Supplier<long[]> stored(String table) {
    return () -> {
      long[] bytes = new long[NODES];
      Map<Integer, Operator.Group> groups = operator.groups();
      for (Operator.Partition partition : operator.partitions(table)) {
        groups.get(partition.group()).replicas().forEach(node -> bytes[node] += partition.bytes());
      }
      return bytes;
    };
  }

  /** Waits, because log lines and sizes arrive late. */
  private static void assertEven(String what, Supplier<long[]> byNode) {
    Operator.await(
        () -> "all nodes share the " + what + ": " + Arrays.toString(byNode.get()),
        () -> LongStream.of(byNode.get()).allMatch(each -> each > 0) && share(byNode.get()) <= 1.5);
    long[] counts = byNode.get();
    System.out.printf(
        Locale.ROOT, "%s: %.2f times the mean, %s%n", what, share(counts), Arrays.toString(counts));
  }

  private static double share(long[] counts) {
    return LongStream.of(counts).max().orElseThrow()
        / LongStream.of(counts).average().orElseThrow();
  }
}
