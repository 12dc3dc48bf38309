package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.growth.Operator.Partition;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups aim at 4 MB. One has 10 MB of items, and another 1 MB of items with a larger stream. */
@Tag("slow")
@Tag("long")
class LargeGroupsTest {
  private static final long GROUP_BYTES = 4_000_000;
  private static final String ITEMS = "items";
  private static final String STREAMED = "streamed";
  private static final String ONE_PARTITION =
      "'ProvisionedThroughput':{'ReadCapacityUnits':500,'WriteCapacityUnits':500}";

  /** Stored change records count, and those are compressed. */
  private static String incompressible(int characters) {
    byte[] bytes = new byte[characters * 3 / 4];
    new SplittableRandom(0).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  @Test
  void groupsAreDividedUnderWrites(@TempDir Path directory) throws Exception {
    Host host =
        Host.STEADY
            .with(QuickBalancer.SETTINGS)
            .with(
                Map.of(
                    "JAVA_TOOL_OPTIONS", "-Dpartita.test.group-bytes=" + GROUP_BYTES,
                    "PARTITA_REPLICATION_GROUPS", "2",
                    "PARTITA_BALANCE_MIN_LOAD", "1000000"));
    try (ServerCluster cluster = ServerCluster.start(Collections.nCopies(3, host), directory);
        Operator operator = new Operator(cluster)) {
      operator.post("cluster/pause-balancer", "{}");
      operator.createTable(ITEMS, ONE_PARTITION);
      operator.createTable(
          STREAMED,
          ONE_PARTITION
              + ",'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}");
      separate(operator);
      try (Writers items = new Writers(operator, ITEMS, 4, 200, 100, incompressible(50_000));
          Writers streamed = new Writers(operator, STREAMED, 4, 100, 300, incompressible(10_000))) {
        items.awaitMore(220);
        items.limit(10);
        streamed.awaitMore(Math.max(0, 1_000 - streamed.writes()));
        streamed.limit(4);
        operator.post("cluster/resume-balancer", "{}");
        Operator.await(
            () -> "both tables are divided: " + operator.get("cluster/moves"),
            () ->
                Collections.max(bytes(operator, ITEMS).values()) <= GROUP_BYTES
                    && bytes(operator, STREAMED).size() >= 3);
        assertEquals(200, items.verify().size());
        assertEquals(100, streamed.verify().size());
        Operator.await(
            () -> "the balancer rests: " + operator.get("cluster/moves"),
            () -> operator.get("cluster/moves").path("Balancer").asText().equals("BALANCED"));
        String status = operator.command(0, "cluster balance");
        System.out.printf(
            "%d groups; %s%n%s: %s in %s%n%s: %s in %s%n",
            operator.groups().size() - 1,
            status,
            ITEMS,
            items,
            bytes(operator, ITEMS),
            STREAMED,
            streamed,
            bytes(operator, STREAMED));
        assertTrue(status.contains("change records of former partitions"), status);
        items.verify();
        streamed.verify();
      } finally {
        operator.writeLogs("LargeGroupsTest");
      }
    }
  }

  private static void separate(Operator operator) {
    int taken = operator.partitions(ITEMS).getFirst().group();
    Partition streamed = operator.partitions(STREAMED).getFirst();
    if (streamed.group() == taken) {
      operator.post("cluster/move", Operator.move(streamed, 3 - taken));
      operator.awaitNoMoves();
    }
    assertEquals(Map.of(taken, 0L), bytes(operator, ITEMS));
    assertEquals(Map.of(3 - taken, 0L), bytes(operator, STREAMED));
  }

  /** Of a table's items, by group. */
  private static Map<Integer, Long> bytes(Operator operator, String table) {
    return operator.partitions(table).stream()
        .collect(Collectors.groupingBy(Partition::group, Collectors.summingLong(Partition::bytes)));
  }
}
