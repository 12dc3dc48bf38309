package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerCluster;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.Signer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Operates a cluster through its running nodes in turn. Apostrophes in bodies mean quotes. */
public final class Operator implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration RESPONSE_MAX = Duration.ofSeconds(30);
  private static final Duration POLL_PAUSE = Duration.ofMillis(150);

  private final ServerCluster cluster;
  private final AtomicInteger turn = new AtomicInteger();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private volatile Set<Integer> avoided = Set.of();

  /** A response; the status is 0 if there was none. */
  public record Response(int status, String body) {
    /** The body as JSON. */
    public JsonNode json() {
      try {
        return JSON.readTree(body);
      } catch (IOException malformed) {
        throw new UncheckedIOException(malformed);
      }
    }

    /** Whether an election or a fault can be the cause. */
    public boolean isRetryable() {
      return status == 0 || status >= 500 || Signer.isSkewed(body);
    }
  }

  /** A partition of a table, or of its index if {@code index} is not empty. */
  public record Partition(String table, String index, long id, int group, long bytes) {}

  /** A group; {@code leader} is -1 if it has none. */
  public record Group(int id, String state, int leader, Set<Integer> replicas) {
    public boolean isLed() {
      return leader >= 0;
    }
  }

  public Operator(ServerCluster cluster) {
    this.cluster = cluster;
  }

  /** Sends nothing to these nodes from now on. */
  public void avoid(Set<Integer> nodes) {
    avoided = Set.copyOf(nodes);
  }

  /** The next node that serves requests. */
  public int anyNode() {
    while (true) {
      int[] serving =
          IntStream.range(0, cluster.nodes().size())
              .filter(node -> cluster.nodes().get(node).isReady() && !avoided.contains(node))
              .filter(node -> cluster.nodes().get(node).isAlive())
              .toArray();
      if (serving.length > 0) {
        return serving[Math.floorMod(turn.getAndIncrement(), serving.length)];
      }
      try {
        Thread.sleep(50);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw new IllegalStateException(interrupted);
      }
    }
  }

  private Response send(int node, String method, String path, String body, String... headers) {
    ServerProcess process = cluster.nodes().get(node);
    if (!process.isReady()) {
      return new Response(0, "node" + node + " is starting");
    }
    HttpRequest request =
        HttpRequest.newBuilder(process.address().resolve(path))
            .timeout(RESPONSE_MAX)
            .headers(headers)
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    try {
      HttpResponse<String> response =
          http.send(
              cluster.signer().sign(request, body.replace('\'', '"')),
              HttpResponse.BodyHandlers.ofString());
      return new Response(response.statusCode(), response.body());
    } catch (IOException failed) {
      return new Response(0, failed.toString());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /** One attempt at a DynamoDB request. */
  public Response callOnce(int node, String operation, String body) {
    return send(
        node,
        "POST",
        "/",
        body,
        "Content-Type",
        "application/x-amz-json-1.0",
        "X-Amz-Target",
        "DynamoDB_20120810." + operation,
        "X-Amz-Date",
        "20260101T000000Z",
        "Authorization",
        RawClient.AUTHORIZATION);
  }

  /** One attempt at reading an admin path. */
  public Response getOnce(int node, String path) {
    return send(node, "GET", "/_partita/" + path, "", "Accept", "*/*");
  }

  /** One attempt at an admin command. */
  public Response postOnce(String path, String body) {
    return send(anyNode(), "POST", "/_partita/" + path, body, "Content-Type", "application/json");
  }

  /** Retries an idempotent request, which must succeed in the end. */
  public static Response succeed(Supplier<Response> attempt) {
    AtomicReference<Response> last = new AtomicReference<>();
    Patience.await(
        () -> "a response other than " + last,
        () -> {
          last.set(attempt.get());
          return !last.get().isRetryable();
        });
    assertEquals(200, last.get().status(), last.get().body());
    return last.get();
  }

  public JsonNode call(String operation, String body) {
    return succeed(() -> callOnce(anyNode(), operation, body)).json();
  }

  public JsonNode get(String path) {
    return succeed(() -> getOnce(anyNode(), path)).json();
  }

  public JsonNode post(String path, String body) {
    return succeed(() -> postOnce(path, body)).json();
  }

  /** Runs {@code partita} against a node, checks the exit code and returns the output. */
  public String command(int exitCode, String words) {
    String endpoint = " --endpoint " + cluster.nodes().get(anyNode()).address();
    try {
      CommandRun run = CommandRun.of((words + endpoint).split(" ", -1));
      assertEquals(exitCode, run.exitCode(), () -> words + ": " + run.output());
      return run.output();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /**
   * Creates a table with the string key {@code p} and more members, and waits until it is active.
   */
  public void createTable(String name, String more) {
    String body =
        "{'TableName':'%s','AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],"
                .formatted(name)
            + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
            + more
            + "}";
    Patience.await(
        "table " + name + " is active",
        () -> {
          int node = anyNode();
          callOnce(node, "CreateTable", body);
          return callOnce(node, "DescribeTable", "{'TableName':'" + name + "'}")
              .body()
              .contains("\"TableStatus\":\"ACTIVE\"");
        });
  }

  /** Reads the response of {@code cluster/partitions}. */
  public static List<Partition> partitions(JsonNode response) {
    return response
        .required("Partitions")
        .valueStream()
        .map(each ->
            new Partition(
                response.required("TableName").asText(),
                each.path("IndexName").asText(),
                each.required("Partition").asLong(),
                each.required("Group").asInt(),
                each.path("ItemBytes").asLong()))
        .toList();
  }

  public List<Partition> partitions(String table) {
    return partitions(get("cluster/partitions?TableName=" + table));
  }

  /** The body of {@code cluster/move}. */
  public static String move(Partition partition, int target) {
    return "{'TableName':'%s','Partition':%d,'Group':%d}"
        .formatted(partition.table(), partition.id(), target);
  }

  /** Like {@link Patience#await}, for conditions whose requests involve several nodes. */
  public static void await(Supplier<String> what, BooleanSupplier holds) {
    Patience.await(
        what,
        () -> {
          if (holds.getAsBoolean()) {
            return true;
          }
          LockSupport.parkNanos(POLL_PAUSE.toNanos());
          return false;
        });
  }

  public void awaitNoMoves() {
    await(
        () -> "no move is left: " + get("cluster/moves"),
        () -> get("cluster/moves").required("Moves").isEmpty());
  }

  public void awaitHealthy() {
    await(
        () -> "the cluster is healthy: " + get("cluster").required("Problems"),
        () -> get("cluster").required("Verdict").asText().equals("healthy"));
  }

  /** All groups by id, with the metadata group, as the responding nodes report them. */
  public Map<Integer, Group> groups() {
    JsonNode status = get("cluster");
    Map<Integer, String> states = new TreeMap<>(Map.of(0, "READY"));
    status
        .required("Groups")
        .forEach(group -> states.put(group.get("Group").asInt(), group.get("State").asText()));
    Map<Integer, Group> groups = new TreeMap<>();
    states.forEach((id, state) -> {
      int leader = -1;
      Set<Integer> replicas = new TreeSet<>();
      for (JsonNode node : status.required("Nodes")) {
        String name = node.required("Node").asText();
        int number = Integer.parseInt(name.substring("node".length()));
        for (JsonNode replica : node.path("Status").path("Groups")) {
          if (replica.required("Group").asInt() == id) {
            replicas.add(number);
            leader = replica.path("Leader").asText().equals(name) ? number : leader;
          }
        }
      }
      groups.put(id, new Group(id, state, leader, replicas));
    });
    return groups;
  }

  /** The node that leads a group; waits during an election. */
  public int leader(int group) {
    return Patience.awaitValue(
            () -> "group " + group + " has a leader",
            () -> Optional.of(groups().get(group)).filter(Group::isLed))
        .leader();
  }

  /** The sum of a node's samples that begin with {@code prefix} and contain {@code label}. */
  public double metric(int node, String prefix, String label) {
    return succeed(() -> getOnce(node, "metrics"))
        .body()
        .lines()
        .filter(line -> line.startsWith(prefix) && line.contains(label))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  /** Writes the logs of all processes so far to {@code target/growth}. */
  public void writeLogs(String name) throws IOException {
    List<String> lines = new ArrayList<>();
    Stream.concat(cluster.former().stream(), cluster.nodes().stream())
        .forEach(process -> {
          lines.add("== process " + process.pid());
          lines.addAll(process.output());
        });
    Files.write(Files.createDirectories(Path.of("target", "growth")).resolve(name + ".log"), lines);
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
