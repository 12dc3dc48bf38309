package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fresh default clusters, in which a table counts as large from a megabyte. */
@Tag("slow")
@Tag("long")
class SpreadLoadTest {
  private static final int NODES = 6;
  private static final int ITEMS = 3_000;
  private static final String IMPORT =
      """
      {'ClientToken':'%s','InputFormat':'DYNAMODB_JSON',
       'S3BucketSource':{'S3Bucket':'input','S3KeyPrefix':'%<s'},
       'TableCreationParameters':{'TableName':'%<s','BillingMode':'PAY_PER_REQUEST',
        'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}}
      """;

  @TempDir Path directory;

  private ServerCluster start(String name) {
    Host host =
        Host.STEADY.with(
            Map.of(
                "PARTITA_REPLICATION_GROUPS", "auto",
                "PARTITA_BALANCE_MIN_SIZE", "1M",
                "PARTITA_BALANCE_AFTER", "3600",
                "PARTITA_OBJECT_STORE", directory.resolve("objects").toString()));
    return ServerCluster.start(
        Collections.nCopies(NODES, host), directory.resolve(name), "--memory=256M");
  }

  private void writeInput(String name, int items) throws Exception {
    String line = "{\"Item\":{\"p\":{\"S\":\"%d\"},\"v\":{\"S\":\"" + "v".repeat(500) + "\"}}}";
    Files.write(
        Files.createDirectories(directory.resolve("objects/input")).resolve(name),
        IntStream.range(0, items).mapToObj(line::formatted).toList());
  }

  @Test
  void importsAndRestoresUseAllNodes() throws Exception {
    writeInput("small", 10);
    writeInput("large", ITEMS);
    String backup;
    try (ServerCluster cluster = start("lost");
        Operator operator = new Operator(cluster)) {
      operator.call("ImportTable", IMPORT.formatted("small"));
      awaitItems(operator, "small", 10);
      assertEquals(Set.of(0, 1), operator.groups().keySet());

      operator.call("ImportTable", IMPORT.formatted("large"));
      assertSpread(operator);
      backup = operator.command(0, "backup create large").lines().toList().getLast();
    }
    try (ServerCluster cluster = start("new");
        Operator operator = new Operator(cluster)) {
      operator.command(0, "backup restore " + backup);
      assertSpread(operator);
    }
  }

  private static void awaitItems(Operator operator, String table, int items) {
    String request = "{'TableName':'" + table + "'}";
    Operator.await(
        () -> "table " + table + " is active",
        () -> {
          JsonNode status = operator.call("DescribeTable", request).at("/Table/TableStatus");
          return status.asText().equals("ACTIVE");
        });
    int found = 0;
    for (int segment = 0; segment < 4; segment++) {
      found +=
          operator
              .call(
                  "Scan",
                  "{'TableName':'%s','Select':'COUNT','Segment':%d,'TotalSegments':4}"
                      .formatted(table, segment))
              .required("Count")
              .asInt();
    }
    assertEquals(items, found);
  }

  private static void assertSpread(Operator operator) {
    awaitItems(operator, "large", ITEMS);
    Map<Integer, Operator.Group> groups = operator.groups();
    List<Operator.Partition> partitions = operator.partitions("large");
    long[] bytes = new long[NODES];
    for (Operator.Partition partition : partitions) {
      groups.get(partition.group()).replicas().forEach(node -> bytes[node] += partition.bytes());
    }
    double mean = Arrays.stream(bytes).average().orElseThrow();
    double peak = Arrays.stream(bytes).max().orElseThrow() / mean;
    System.out.printf(
        "bytes by node: %s, at most %.2f of the mean%n", Arrays.toString(bytes), peak);
    assertTrue(mean > 0 && peak <= 1.5, () -> Arrays.toString(bytes) + " in " + groups);
  }
}
