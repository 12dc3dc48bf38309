package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.growth.Operator;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes are answered while the leader of their index is paused. Prints how long they took, which
 * it does not judge: {@code SlowIndexTest} does that in simulated time.
 */
@Tag("slow")
@Tag("long")
class PausedIndexTest {
  /** The {@code index-wait-max} of each node. Node n leads group n + 1, with the table of n. */
  private static final List<String> WAITS =
      List.of(System.getProperty("partita.index-wait-max", ServerCluster.SHIPPED_DEFAULT), "0");

  /** It leads the group of all indexes. */
  private static final int PAUSED = WAITS.size();

  private static final int WRITES = 100;

  /** All writes are sent before the election timeout of {@link Host#STEADY} has passed. */
  private static final Duration INTERVAL = Duration.ofMillis(25);

  private record Write(int table, int status, long millis) {}

  @Test
  void writesAreAnsweredAndTheIndexesConverge(@TempDir Path directory) throws Exception {
    List<Host> hosts = new ArrayList<>();
    WAITS.forEach(wait -> hosts.add(Host.STEADY.with(Map.of("PARTITA_INDEX_WAIT_MAX", wait))));
    hosts.add(Host.STEADY);
    try (ServerCluster cluster = ServerCluster.start(hosts, directory, "--memory=512M");
        Operator operator = new Operator(cluster)) {
      place(operator);
      writeToAll(operator, "before");
      operator.avoid(Set.of(PAUSED));
      cluster.nodes().get(PAUSED).pause();
      List<Write> writes = writeToAll(operator, "during");
      cluster.nodes().get(PAUSED).resume();
      for (int table = 0; table < WAITS.size(); table++) {
        report(table, writes);
      }
      assertEquals(List.of(), writes.stream().filter(write -> write.status != 200).toList());
      for (int table = 0; table < WAITS.size(); table++) {
        String scan = "{'TableName':'table%d','IndexName':'index'}".formatted(table);
        Operator.await(
            () -> "the index has one new row for each item: " + operator.call("Scan", scan),
            () -> isCurrent(operator.call("Scan", scan).required("Items")));
      }
    }
  }

  private static boolean isCurrent(JsonNode rows) {
    return rows.size() == WRITES
        && rows.valueStream().allMatch(row -> row.at("/g/S").asText().equals("during"));
  }

  private static String definition(int table) {
    return """
    {'TableName':'table%d','KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
     'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
                             {'AttributeName':'g','AttributeType':'S'}],
     'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1},
     'GlobalSecondaryIndexes':[{'IndexName':'index','Projection':{'ProjectionType':'ALL'},
       'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],
       'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}}]}
    """
        .formatted(table);
  }

  private static void place(Operator operator) {
    for (int table = 0; table < WAITS.size(); table++) {
      operator.call("CreateTable", definition(table));
      String name = "table" + table;
      String describe = "{'TableName':'" + name + "'}";
      Operator.await(
          () -> name + " is active",
          () -> !operator.call("DescribeTable", describe).toString().contains("CREATING"));
      for (Operator.Partition partition : operator.partitions(name)) {
        int group = 1 + (partition.index().isEmpty() ? table : PAUSED);
        if (partition.group() != group) {
          operator.post("cluster/move", Operator.move(partition, group));
          operator.awaitNoMoves();
        }
      }
    }
    for (int node = 0; node <= PAUSED; node++) {
      String lead = "{'Node':'node%d','Group':%d}".formatted(node, node + 1);
      Operator.await(() -> lead, () -> operator.postOnce("cluster/lead", lead).status() == 200);
      assertEquals(node, operator.leader(node + 1));
    }
  }

  /** Sends each write once, on schedule, and through both running nodes in turn. */
  private static List<Write> writeToAll(Operator operator, String indexKey)
      throws InterruptedException {
    List<CompletableFuture<Write>> writes = new ArrayList<>();
    for (int key = 0; key < WRITES; key++) {
      String item = "{'p':{'S':'%d'},'g':{'S':'%s'}}".formatted(key, indexKey);
      int node = key % WAITS.size();
      IntStream.range(0, WAITS.size())
          .mapToObj(table ->
              CompletableFuture.supplyAsync(
                  () -> write(operator, node, table, item), Thread::startVirtualThread))
          .forEach(writes::add);
      Thread.sleep(INTERVAL);
    }
    return writes.stream().map(CompletableFuture::join).toList();
  }

  private static Write write(Operator operator, int node, int table, String item) {
    long start = System.nanoTime();
    String body = "{'TableName':'table%d','Item':%s}".formatted(table, item);
    int status = operator.callOnce(node, "PutItem", body).status();
    return new Write(table, status, Duration.ofNanos(System.nanoTime() - start).toMillis());
  }

  private static void report(int table, List<Write> writes) {
    long[] millis =
        writes.stream()
            .filter(write -> write.table == table && write.status == 200)
            .mapToLong(Write::millis)
            .toArray();
    System.out.printf(
        "index-wait-max %s: %d of %d answered, %d within a second; in ms: %s%n",
        WAITS.get(table),
        millis.length,
        WRITES,
        Arrays.stream(millis).filter(each -> each < 1_000).count(),
        Arrays.stream(millis).summaryStatistics());
  }
}
