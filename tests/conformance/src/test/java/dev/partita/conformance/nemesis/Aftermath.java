package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.conformance.Patience;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.StreamReplay;
import dev.partita.testing.reference.Json;
import java.net.URI;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** What must be true of a cluster that has healed, once nobody writes any more. */
final class Aftermath {
  /**
   * What a replica holds.
   *
   * @param entry the last one that it has applied
   */
  private record Replica(String entry, String checksum) {}

  private static final int DELAY_MILLIS_MAX = 1_500;

  /** For each group, the nodes whose replicas are known to equal its first one. */
  private final Map<String, Set<Integer>> equalNodes = new TreeMap<>();

  private final Random random = new Random(1);
  private final ServerCluster cluster;
  private final Control control;
  private final String context;

  Aftermath(ServerCluster cluster, String context) {
    this.cluster = cluster;
    this.control = new Control(cluster);
    this.context = context;
  }

  /** Indexes match the items, the stream leads to them, and all replicas are equal. */
  void check() {
    URI address = cluster.nodes().getFirst().address();
    try (DynamoDbClient sdk = SdkClients.of(address, cluster.signer().key())) {
      Json.ObjectOf indexes = control.command(0, "check-index");
      assertEquals(
          Optional.of(Json.flag(true)),
          indexes.member("Consistent"),
          () -> context + indexes.print());
      Patience.await("the stream can be read, " + context, () -> replay(address, sdk));
    }
    checkReplicas();
  }

  /** All replicas are equal. */
  void checkReplicas() {
    Patience.await(
        () -> "all replicas have applied the same entries, " + context + differences(),
        this::areEqual);
  }

  /** The last entry and the checksum of each replica, and what each node knows of the others. */
  private String differences() {
    StringBuilder text = new StringBuilder();
    for (int node = 0; node < cluster.nodes().size(); node++) {
      text.append("\n").append(Control.name(node)).append(" ").append(replicas(node));
      text.append("\n").append(control.status(node).map(Json::print).orElse("no status"));
    }
    return text.toString();
  }

  /** Returns false if a group had no leader for a moment. */
  private boolean replay(URI address, DynamoDbClient sdk) {
    try {
      StreamReplay.check(address, sdk, Workloads.REGISTERS, context);
      return true;
    } catch (AwsServiceException unavailable) {
      if (unavailable.statusCode() == 503) {
        return false;
      }
      throw unavailable;
    }
  }

  /**
   * Whether all replicas of each group have been found equal. Fails if the same entries have led to
   * different data. Expiring tokens add an entry every second for ten minutes, and a checksum may
   * take longer than that second, so the replicas may be compared in pairs over several calls.
   */
  private boolean areEqual() {
    List<CompletableFuture<Map<String, Replica>>> responses =
        IntStream.range(0, cluster.nodes().size()).mapToObj(this::askSoon).toList();
    Map<String, Map<Integer, Replica>> byGroup = new TreeMap<>();
    for (int node = 0; node < responses.size(); node++) {
      for (Map.Entry<String, Replica> held : responses.get(node).join().entrySet()) {
        byGroup.computeIfAbsent(held.getKey(), _ -> new TreeMap<>()).put(node, held.getValue());
      }
    }
    boolean allEqual = true;
    for (Map.Entry<String, Map<Integer, Replica>> group : byGroup.entrySet()) {
      allEqual &= compare(group.getKey(), group.getValue());
    }
    return allEqual;
  }

  /** The delay is random because nodes with different groups reach a group at different times. */
  private CompletableFuture<Map<String, Replica>> askSoon(int node) {
    return CompletableFuture.supplyAsync(
        () -> replicas(node),
        CompletableFuture.delayedExecutor(
            random.nextInt(DELAY_MILLIS_MAX), TimeUnit.MILLISECONDS, Thread::startVirtualThread));
  }

  private boolean compare(String group, Map<Integer, Replica> replicas) {
    Set<Integer> equal = equalNodes.computeIfAbsent(group, _ -> new HashSet<>());
    // Replicas are placed anew when a drained group is retired.
    equal.retainAll(replicas.keySet());
    if (equal.isEmpty()) {
      equal.add(Collections.min(replicas.keySet()));
    }
    replicas.forEach((node, replica) ->
        replicas.forEach((otherNode, other) -> {
          if (replica.entry().equals(other.entry())) {
            assertEquals(replica, other, () -> "group " + group + " differs, " + context);
            if (equal.contains(node)) {
              equal.add(otherNode);
            }
          }
        }));
    return equal.containsAll(replicas.keySet());
  }

  /** The replicas of a node by their groups. */
  private Map<String, Replica> replicas(int node) {
    Map<String, Replica> replicas = new TreeMap<>();
    Json groups = control.command(node, "checksum").member("Groups").orElseThrow();
    for (Json group : ((Json.ArrayOf) groups).elements()) {
      Json.ObjectOf replica = (Json.ObjectOf) group;
      replicas.put(
          replica.member("Group").orElseThrow().print(),
          new Replica(
              replica.member("Entry").orElseThrow().print(),
              replica.text("Checksum").orElseThrow()));
    }
    return replicas;
  }
}
