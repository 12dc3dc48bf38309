package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.ClusterId;
import dev.partita.base.Formats;
import dev.partita.base.NodeId;
import dev.partita.cluster.ClusterConfiguration;
import dev.partita.cluster.ClusterMember;
import dev.partita.server.admin.AdminException;
import dev.partita.server.admin.AdminJson;
import dev.partita.server.setting.Settings;
import dev.partita.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Nodes in this JVM that claim the formats of different versions. All are configured with a, b and
 * c; only d itself is configured with d.
 */
abstract class VersionedCluster {
  @TempDir Path directory;
  private final HttpClient http = HttpClient.newHttpClient();
  final Map<String, Node> nodes = new TreeMap<>();
  private final Map<String, String> addresses = new TreeMap<>();
  private final Map<String, Start> starting = new TreeMap<>();

  private record Start(Future<Node> node, Thread thread) {}

  @BeforeEach
  void chooseAddresses() {
    for (String name : List.of("a", "b", "c", "d")) {
      addresses.put(name, "%s=127.0.0.1:%d".formatted(name, FreePorts.first(2)));
    }
  }

  @AfterEach
  void stopAll() throws InterruptedException {
    for (String name : List.copyOf(starting.keySet())) {
      abort(name);
    }
    nodes.values().forEach(Node::close);
    nodes.clear();
  }

  private ClusterMember member(String name) {
    return ClusterMember.parse(Objects.requireNonNull(addresses.get(name)));
  }

  private Node node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  void stop(String name) {
    node(name).close();
    nodes.remove(name);
  }

  private NodeConfiguration configuration(String name, Formats formats) {
    List<ClusterMember> members = new ArrayList<>();
    for (String known : List.of("a", "b", "c")) {
      members.add(member(known));
    }
    if (!"abc".contains(name)) {
      members.add(member(name));
    }
    return NodeConfiguration.builder()
        .set(Settings.PORT, 0)
        .dataDirectory(directory.resolve(name))
        .formats(formats)
        .cluster(
            new ClusterConfiguration(
                new ClusterId("shop"),
                new NodeId(name),
                members,
                1_000,
                Duration.ofMinutes(10),
                null))
        .build();
  }

  void start(String name, Formats formats) throws IOException {
    nodes.put(name, TestNodes.start(configuration(name, formats)));
  }

  void restart(String name, Formats formats) throws IOException {
    stop(name);
    start(name, formats);
  }

  void found(Formats formats) throws Exception {
    List.of("a", "b", "c").forEach(name -> launch(name, formats));
    awaitStarts();
  }

  /** Starts a node without waiting for it. */
  void launch(String name, Formats formats) {
    FutureTask<Node> start = new FutureTask<>(() -> TestNodes.start(configuration(name, formats)));
    starting.put(name, new Start(start, Thread.ofPlatform().start(start)));
  }

  boolean isStarting(String name) {
    return !Objects.requireNonNull(starting.get(name)).node.isDone();
  }

  /** Waits until all launched nodes serve requests. */
  void awaitStarts() throws Exception {
    for (Map.Entry<String, Start> start : starting.entrySet()) {
      nodes.put(start.getKey(), start.getValue().node.get(5, TimeUnit.MINUTES));
    }
    starting.clear();
  }

  /** Interrupts a launched node. */
  void abort(String name) throws InterruptedException {
    Start start = Objects.requireNonNull(starting.remove(name));
    start.thread.interrupt();
    start.thread.join();
    if (start.node.state() == Future.State.SUCCESS) {
      start.node.resultNow().close();
    }
  }

  Map<String, Object> send(String node, String method, String path)
      throws IOException, InterruptedException, AdminException {
    return send(node, method, path, method.equals("GET") ? "" : "{}");
  }

  Map<String, Object> send(String node, String method, String path, String body)
      throws IOException, InterruptedException, AdminException {
    URI address =
        URI.create(
            "http://127.0.0.1:%d/_partita/%s".formatted(node(node).address().getPort(), path));
    HttpRequest request =
        HttpRequest.newBuilder(address)
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .header("Content-Type", "application/json")
            .build();
    return AdminJson.read(http.send(request, HttpResponse.BodyHandlers.ofByteArray()).body());
  }

  /** Repeats a request of DynamoDB's API, written with single quotes, until it succeeds. */
  void call(String node, String operation, String body) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node(node).address().getPort()))
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("X-Amz-Target", "DynamoDB_20120810." + operation)
            .build();
    long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
    while (true) {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      // An earlier attempt may have created the table.
      if (response.statusCode() == 200 || response.body().contains("ResourceInUseException")) {
        return;
      }
      assertTrue(
          response.statusCode() >= 500 || response.body().contains("ResourceNotFoundException"),
          response.body());
      assertTrue(System.nanoTime() - end < 0, response.body());
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  /** Creates the table {@code notes}, with the key {@code p} and a stream. */
  void createTable(String node) throws IOException, InterruptedException {
    call(
        node,
        "CreateTable",
        """
        {'TableName':'notes','BillingMode':'PAY_PER_REQUEST',
         'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
         'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
         'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_IMAGE'}}
        """);
  }

  void awaitFormat(String node, int format) throws Exception {
    while (!Objects.equals(send(node, "GET", "cluster").get("Format"), (long) format)) {
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }
}
