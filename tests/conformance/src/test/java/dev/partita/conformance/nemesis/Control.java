package dev.partita.conformance.nemesis;

import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import dev.partita.testing.reference.Json;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an operator of a cluster asks and commands. Nodes may be down or stand still, so each
 * question may remain without an answer and can be repeated.
 */
final class Control {
  private static final Json METADATA = Json.number(0);
  private static final Optional<Json> YES = Optional.of(Json.flag(true));

  /** The least number of voters of any group. */
  private static final int REPLICAS = 3;

  private static final Duration ANSWER_MAX = Duration.ofSeconds(5);
  private static final Duration SCRAPE_MAX = Duration.ofSeconds(10);

  private final ServerCluster cluster;
  private final HttpClient http =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(ANSWER_MAX)
          .build();

  Control(ServerCluster cluster) {
    this.cluster = cluster;
  }

  /** The name of a node; 0 for the first. */
  static String name(int node) {
    return "node" + node;
  }

  /**
   * Has a node drained or removed, through any other node.
   *
   * @param change {@code drain} or {@code remove}
   * @return whether that was accepted
   */
  boolean change(String change, int node) {
    String body = Json.object("Node", Json.text(name(node))).print();
    for (int asked = 0; asked < cluster.nodes().size(); asked++) {
      if (asked != node && ask(asked, "cluster/" + change, body) != null) {
        return true;
      }
    }
    return false;
  }

  /** Whether another node knows that a node is no member any more. */
  boolean isRemoved(int node) {
    for (int asked = 0; asked < cluster.nodes().size(); asked++) {
      List<Json.ObjectOf> members =
          asked == node ? List.of() : objects(ask(asked, "cluster", null), "Nodes");
      if (!members.isEmpty()
          && members.stream()
              .noneMatch(member -> member.text("Node").equals(Optional.of(name(node))))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Has each partition of a table split in two, through one node.
   *
   * @param choice which table, of any size
   */
  void split(int node, int choice) {
    List<Json.ObjectOf> tables = objects(ask(node, "status", null), "Tables");
    if (!tables.isEmpty()) {
      Json name =
          tables.get(Math.floorMod(choice, tables.size())).member("TableName").orElseThrow();
      ask(node, "test-controls/split-partitions", Json.object("TableName", name).print());
    }
  }

  /** How many replicas a node has, with that of the metadata; 0 if it does not answer. */
  int replicas(int node) {
    return groups(ask(node, "status", null)).size();
  }

  /** The names of the nodes that lead groups of items, as far as one node knows them. */
  Set<String> leaders(int asked) {
    Set<String> names = new HashSet<>();
    for (Json.ObjectOf group : groups(ask(asked, "status", null))) {
      if (!group.member("Group").equals(Optional.of(METADATA))) {
        names.add(group.text("Leader").orElse(""));
      }
    }
    return names;
  }

  /** The leader of each group of a node, as that node knows it; an empty name if it knows none. */
  Map<Integer, String> leadersByGroup(int asked) {
    Map<Integer, String> leaders = new TreeMap<>();
    for (Json.ObjectOf group : groups(ask(asked, "status", null))) {
      leaders.put(
          Integer.valueOf(group.member("Group").orElseThrow().print()),
          group.text("Leader").orElse(""));
    }
    return leaders;
  }

  /** Asks a node to take over a group; returns whether it did. */
  boolean lead(int node, int group) {
    return ask(node, "cluster/lead", "{\"Node\":\"%s\",\"Group\":%d}".formatted(name(node), group))
        != null;
  }

  /** Waits until a node leads items, as far as it knows, and returns its number. */
  int awaitLeader() {
    int[] leader = {-1};
    Patience.await(
        "a node leads",
        () -> {
          for (int node = 0; node < cluster.nodes().size(); node++) {
            if (leaders(node).contains(name(node))) {
              leader[0] = node;
            }
          }
          return leader[0] >= 0;
        });
    return leader[0];
  }

  /**
   * Whether each group has all of its voters, as one node finds out, so that the loss of any disk
   * would lose nothing and stop nothing.
   */
  boolean isWhole(int asked) {
    Map<Json, Integer> votes = new HashMap<>();
    for (Json.ObjectOf node : objects(ask(asked, "cluster", null), "Nodes")) {
      for (Json.ObjectOf group : groups(node.member("Status").orElse(null))) {
        int vote = group.member("Votes").equals(YES) ? 1 : 0;
        votes.merge(group.member("Group").orElseThrow(), vote, Integer::sum);
      }
    }
    return !votes.isEmpty()
        && problems(asked) == null
        && votes.values().stream().allMatch(count -> count >= REPLICAS);
  }

  /**
   * Reads a path of the admin endpoint, or posts a body to it. Returns null if the node does not
   * answer, or refuses.
   */
  private @Nullable Json ask(int node, String path, @Nullable String body) {
    return ask(node, path, body, ANSWER_MAX);
  }

  private @Nullable Json ask(int node, String path, @Nullable String body, Duration timeout) {
    ServerProcess process = cluster.nodes().get(node);
    if (!process.isReady() || !process.isAlive()) {
      return null;
    }
    HttpRequest.Builder request =
        HttpRequest.newBuilder(process.address().resolve("/_partita/" + path)).timeout(timeout);
    if (body != null) {
      request
          .header("Content-Type", "application/json")
          .POST(HttpRequest.BodyPublishers.ofString(body));
    }
    HttpResponse<String> response =
        send(cluster.signer().sign(request.build(), body == null ? "" : body));
    return response != null && response.statusCode() == 200 ? Json.parse(response.body()) : null;
  }

  /** Posts an idempotent admin command until it succeeds. */
  Json.ObjectOf command(int node, String path) {
    return (Json.ObjectOf)
        Patience.awaitValue(
            () -> name(node) + " completes " + path,
            () -> Optional.ofNullable(ask(node, path, "{}", Patience.MAX)));
  }

  /** The cluster's status as one node reports it; empty if it does not. */
  Optional<Json.ObjectOf> status(int asked) {
    return Optional.ofNullable((Json.ObjectOf) ask(asked, "cluster", null));
  }

  /** Whether a node responds and reports no problem with its clock. */
  boolean trustsClock(int node) {
    return ask(node, "status", null) instanceof Json.ObjectOf status
        && status.member("Clock").isEmpty();
  }

  /** Creates a bearer token for {@link #scrape}. */
  String createMetricsToken() {
    Json created =
        Patience.awaitValue(
            () -> "a metrics token",
            () ->
                Optional.ofNullable(
                    ask(
                        0,
                        "iam/create-metrics-token",
                        Json.object("TokenName", Json.text("t" + System.nanoTime())).print(),
                        Patience.MAX)));
    return ((Json.ObjectOf) created).text("Token").orElseThrow();
  }

  /** A node's metrics as Prometheus gets them; empty if the scrape fails. */
  String scrape(int node, String token) {
    ServerProcess process = cluster.nodes().get(node);
    if (!process.isReady() || !process.isAlive()) {
      return "";
    }
    HttpResponse<String> response =
        send(
            HttpRequest.newBuilder(process.address().resolve("/_partita/metrics"))
                .timeout(SCRAPE_MAX)
                .header("Authorization", "Bearer " + token)
                .build());
    return response != null && response.statusCode() == 200 ? response.body() : "";
  }

  /**
   * Why the cluster is not healthy, as one node sees it; null if it is. Ignores clocks, and
   * backlogs, since the object store may have a fault.
   */
  @Nullable String problems(int asked) {
    return problems(asked, "cluster?IgnoreClocks=true&IgnoreBacklogs=true");
  }

  /** The same, but a stalled backlog is a problem. */
  @Nullable String problemsWithBacklogs(int asked) {
    return problems(asked, "cluster?IgnoreClocks=true");
  }

  private @Nullable String problems(int asked, String path) {
    if (!(ask(asked, path, null) instanceof Json.ObjectOf status)) {
      return name(asked) + " does not answer";
    }
    return status.text("Verdict").orElseThrow().equals("healthy")
        ? null
        : status.member("Problems").orElseThrow().print();
  }

  /** Has a node verify all its files; returns whether it did. */
  boolean scrub(int node) {
    return ask(node, "scrub", "{}", Patience.MAX) != null;
  }

  /** Sends a DynamoDB request once, with ' for " in its body. Returns null without a response. */
  @Nullable HttpResponse<String> call(int node, String operation, String body, Duration timeout) {
    ServerProcess process = cluster.nodes().get(node);
    if (!process.isReady() || !process.isAlive()) {
      return null;
    }
    String json = body.replace('\'', '"');
    HttpRequest request =
        HttpRequest.newBuilder(process.address())
            .timeout(timeout)
            .header("X-Amz-Target", "DynamoDB_20120810." + operation)
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("X-Amz-Date", "20260101T000000Z")
            .header("Authorization", RawClient.AUTHORIZATION)
            .POST(HttpRequest.BodyPublishers.ofString(json))
            .build();
    return send(cluster.signer().sign(request, json));
  }

  /** The body of a CreateTable request with the string key {@code p} and more members. */
  static String table(String name, String more) {
    return "{'TableName':'"
        + name
        + "','BillingMode':'PAY_PER_REQUEST',"
        + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],"
        + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]"
        + more
        + "}";
  }

  /** Creates such a table and waits until it is active. */
  void createTable(String name, String more) {
    Patience.await(
        "table " + name + " is active",
        () -> {
          call(0, "CreateTable", table(name, more), ANSWER_MAX);
          HttpResponse<String> table =
              call(0, "DescribeTable", "{'TableName':'" + name + "'}", ANSWER_MAX);
          return table != null && table.body().contains("\"TableStatus\":\"ACTIVE\"");
        });
  }

  /** Null if the node is ready. */
  @Nullable String notReadyReason(int node) {
    ServerProcess process = cluster.nodes().get(node);
    HttpResponse<String> probe =
        process.isReady() && process.isAlive()
            ? send(
                HttpRequest.newBuilder(process.address().resolve("/_partita/health/ready"))
                    .timeout(ANSWER_MAX)
                    .build())
            : null;
    if (probe == null) {
      return "no response";
    }
    return probe.statusCode() == 200
        ? null
        : probe.headers().firstValue("X-Partita-Reason").orElse("no reason");
  }

  /** What a node reports about itself, as JSON. */
  String ownStatus(int node) {
    return Patience.awaitValue(
            () -> "the status of " + name(node),
            () -> Optional.ofNullable(ask(node, "status", null)))
        .print();
  }

  private @Nullable HttpResponse<String> send(HttpRequest request) {
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException noAnswer) {
      return null;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private static List<Json.ObjectOf> groups(@Nullable Json status) {
    return objects(status, "Groups");
  }

  private static List<Json.ObjectOf> objects(@Nullable Json parent, String member) {
    return parent instanceof Json.ObjectOf object
            && object.member(member).orElse(null) instanceof Json.ArrayOf(List<Json> elements)
        ? elements.stream().map(Json.ObjectOf.class::cast).toList()
        : List.of();
  }
}
