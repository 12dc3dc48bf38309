package dev.partita.conformance.nemesis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerCluster.Host;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.growth.Operator;
import dev.partita.conformance.regions.TestRegions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * A single server that suffers no faults, and shares a global table with the cluster. Both sides
 * write new keys, and must have the same ones in the end, with all that were acknowledged.
 */
final class OtherRegion implements AutoCloseable {
  private static final String HERE = "us-east-1";
  private static final String THERE = "eu-west-1";
  private static final String TABLE = "global";
  private static final long PAUSE_NANOS = 200_000_000;

  private final Path certificates;
  private final List<Integer> ports;
  private final ServerProcess server;
  private final DynamoDbClient there;
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final List<CompletableFuture<Void>> writers = new ArrayList<>();
  private Operator operator;
  private volatile boolean isStopped;

  OtherRegion(int nodes, Path directory) {
    certificates = TestRegions.certificates(directory.resolve("links"), HERE, THERE);
    ports = TestRegions.freePorts(nodes + 1);
    server =
        ServerProcess.start(
            directory.resolve(THERE),
            "--region=" + THERE,
            "--link-listen=127.0.0.1:" + ports.getLast(),
            "--link-certificates=" + certificates,
            ports.stream()
                .limit(nodes)
                .map(port -> HERE + "=127.0.0.1:" + port)
                .collect(Collectors.joining(",", "--links=", "")));
    there = SdkClients.of(server.address());
  }

  /** A node of the cluster with its link. */
  Host linked(Host host, int node) {
    return host.with(
        Map.of(
            "PARTITA_LINK_LISTEN", "127.0.0.1:" + ports.get(node),
            "PARTITA_LINKS", THERE + "=127.0.0.1:" + ports.getLast(),
            "PARTITA_LINK_CERTIFICATES", certificates.toString()));
  }

  /** Creates the table and starts the writers. */
  void start(ServerCluster cluster) {
    operator = new Operator(cluster);
    operator.createTable(TABLE, "'BillingMode':'PAY_PER_REQUEST'");
    String name = "{'TableName':'" + TABLE + "'";
    String replica = name + ",'ReplicaUpdates':[{'Create':{'RegionName':'" + THERE + "'}}]}";
    Patience.await(
        () -> "the replica is active: " + operator.callOnce(0, "UpdateTable", replica),
        () -> {
          String table = operator.call("DescribeTable", name + "}").toString();
          if (!table.contains("ReplicaStatus")) {
            operator.callOnce(operator.anyNode(), "UpdateTable", replica);
          }
          return table.contains("\"ReplicaStatus\":\"ACTIVE\"");
        });
    write(
        HERE,
        key ->
            operator
                    .callOnce(
                        operator.anyNode(), "PutItem", name + ",'Item':{'p':{'S':'" + key + "'}}}")
                    .status()
                == 200);
    write(
        THERE,
        key ->
            there.putItem(put -> put.tableName(TABLE).item(Map.of("p", AttributeValue.fromS(key))))
                != null);
  }

  private void write(String region, Predicate<String> put) {
    Runnable writer =
        () -> {
          for (int number = 0; !isStopped; number++) {
            if (put.test(region + " " + number)) {
              acknowledged.add(region + " " + number);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
          }
        };
    writers.add(CompletableFuture.runAsync(writer, Thread::startVirtualThread));
  }

  /** Stops the writers, and waits until both regions have the same keys. */
  String judge() {
    isStopped = true;
    writers.forEach(CompletableFuture::join);
    Patience.await(
        () -> "both regions have all writes: " + operator.get("regions") + server.output(),
        () -> {
          Set<String> keys = keysHere();
          return keys.containsAll(acknowledged) && keys.equals(keysThere());
        });
    return "global table: %d acknowledged writes are in both regions"
        .formatted(acknowledged.size());
  }

  private Set<String> keysHere() {
    Set<String> keys = new HashSet<>();
    String start = "";
    do {
      JsonNode page =
          operator.call("Scan", "{'TableName':'" + TABLE + "','ConsistentRead':true" + start + "}");
      page.required("Items").forEach(item -> keys.add(item.at("/p/S").asText()));
      start =
          page.has("LastEvaluatedKey")
              ? ",'ExclusiveStartKey':" + page.get("LastEvaluatedKey")
              : "";
    } while (!start.isEmpty());
    return keys;
  }

  private Set<String> keysThere() {
    return there.scanPaginator(scan -> scan.tableName(TABLE)).items().stream()
        .map(item -> item.get("p").s())
        .collect(Collectors.toSet());
  }

  @Override
  public void close() {
    isStopped = true;
    there.close();
    server.close();
    if (operator != null) {
      operator.close();
    }
  }
}
