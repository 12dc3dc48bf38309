package dev.partita.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.ClusterId;
import dev.partita.base.Formats;
import dev.partita.base.NodeId;
import dev.partita.base.Version;
import dev.partita.server.admin.AdminException;
import dev.partita.server.admin.AdminJson;
import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.cluster.ClusterMember;
import dev.partita.storage.StorageException;
import dev.partita.testing.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of a cluster are upgraded one by one to a version with another format. */
class FinalizationTest {
  private static final Formats OLD = new Formats(2, 2);
  private static final Formats NEW = new Formats(2, 3);

  @TempDir Path directory;
  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, Node> nodes = new TreeMap<>();
  private final Map<String, String> addresses = new TreeMap<>();

  @BeforeEach
  void chooseAddresses() {
    for (String name : List.of("a", "b", "c", "d")) {
      addresses.put(name, "%s=127.0.0.1:%d".formatted(name, FreePorts.first(2)));
    }
  }

  @AfterEach
  void stopAll() {
    nodes.values().forEach(Node::close);
  }

  private ClusterMember member(String name) {
    return ClusterMember.parse(Objects.requireNonNull(addresses.get(name)));
  }

  private Node node(String name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  private void stop(String name) {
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
        .port(0)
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

  private void start(String name, Formats formats) throws IOException {
    nodes.put(name, Node.start(configuration(name, formats)));
  }

  private void restart(String name, Formats formats) throws IOException {
    stop(name);
    start(name, formats);
  }

  private void found(Formats formats) throws Exception {
    Map<String, CompletableFuture<Node>> starting = new TreeMap<>();
    for (String name : List.of("a", "b", "c")) {
      CompletableFuture<Node> node = new CompletableFuture<>();
      starting.put(name, node);
      Thread.ofPlatform()
          .start(() -> {
            try {
              node.complete(Node.start(configuration(name, formats)));
            } catch (IOException | RuntimeException failed) {
              node.completeExceptionally(failed);
            }
          });
    }
    for (Map.Entry<String, CompletableFuture<Node>> node : starting.entrySet()) {
      nodes.put(node.getKey(), node.getValue().get(5, TimeUnit.MINUTES));
    }
  }

  private Map<String, Object> send(String node, String method, String path)
      throws IOException, InterruptedException, AdminException {
    URI address =
        URI.create(
            "http://127.0.0.1:%d/_partita/%s".formatted(node(node).address().getPort(), path));
    HttpRequest request =
        HttpRequest.newBuilder(address)
            .method(method, HttpRequest.BodyPublishers.ofString(method.equals("GET") ? "" : "{}"))
            .header("Content-Type", "application/json")
            .build();
    return AdminJson.read(http.send(request, HttpResponse.BodyHandlers.ofByteArray()).body());
  }

  /** The answer to {@code partita cluster finalize}. A node that has just begun may not answer. */
  private String finalizeAt(String node) throws Exception {
    while (true) {
      String answer = send(node, "POST", "cluster/finalize").toString();
      if (!answer.contains("no node leads") && !answer.contains("no answer from")) {
        return answer;
      }
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  private void awaitFormat(String node, int format) throws Exception {
    while (!Objects.equals(send(node, "GET", "cluster").get("Format"), (long) format)) {
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  @Test
  @Tag("slow")
  void aNewFormatIsWrittenOnceAllNodesReadIt() throws Exception {
    found(OLD);
    assertEquals("{}", finalizeAt("a"));
    restart("c", NEW);
    awaitFormat("c", 2);
    String refusal = finalizeAt("c");
    assertTrue(refusal.contains("an older version runs on a, b: it reads format 2"), refusal);

    for (String command : List.of("add-group", "retire-group", "move", "pause-balancer")) {
      for (String node : List.of("a", "c")) {
        String early = send(node, "POST", "cluster/" + command).toString();
        assertTrue(early.contains("run partita cluster finalize"), early);
      }
    }

    restart("b", NEW);
    restart("a", NEW);
    assertEquals("{}", finalizeAt("b"));
    for (String node : nodes.keySet()) {
      awaitFormat(node, 3);
    }

    stop("a");
    StorageException atStart = assertThrows(StorageException.class, () -> start("a", OLD));
    String version = "this version reads 2: use Partita " + Version.text();
    assertTrue(atStart.getMessage().contains(version), atStart.getMessage());
    StorageException atJoining = assertThrows(StorageException.class, () -> start("d", OLD));
    assertEquals("cluster shop has format 3, and " + version, atJoining.getMessage());
    start("d", NEW);
    awaitFormat("d", 3);
  }

  @Test
  @Tag("slow")
  void aNodeThatIsDownIsNamed() throws Exception {
    found(NEW);
    awaitFormat("a", 3);
    stop("c");
    String refusal = "";
    while (!refusal.contains("no answer from c: ")) {
      refusal = send("a", "POST", "cluster/finalize").toString();
    }
  }

  @Test
  @Tag("slow")
  void indexesArePartitionedOnlyAfterFinalizingFormat8() throws Exception {
    found(new Formats(2, 7));
    for (String name : List.of("a", "b", "c")) {
      restart(name, Formats.CURRENT);
      assertFalse(writesPartitionedFiles(name), name);
    }
    assertEquals("{}", finalizeAt("a"));
    awaitFormat("c", Formats.CURRENT.newest());
    restart("c", Formats.CURRENT);
    assertTrue(writesPartitionedFiles("c"));
  }

  @Test
  @Tag("slow")
  void aNewClusterPartitionsIndexesAtOnce() throws Exception {
    found(Formats.CURRENT);
    for (String name : nodes.keySet()) {
      assertTrue(writesPartitionedFiles(name), name);
    }
  }

  @Test
  void vectorIndexesNeedTheirFormat() throws Exception {
    NodeConfiguration old =
        NodeConfiguration.builder()
            .port(0)
            .dataDirectory(directory)
            .formats(new Formats(2, 9))
            .build();
    try (Node node = Node.start(old)) {
      String table =
          """
          {"TableName":"table","BillingMode":"PAY_PER_REQUEST",
           "KeySchema":[{"AttributeName":"p","KeyType":"HASH"}],
           "AttributeDefinitions":[{"AttributeName":"p","AttributeType":"S"}],
           "VectorIndexes":[{"IndexName":"near","VectorAttribute":{"AttributeName":"e"},
            "Dimensions":2,"DistanceFunction":"COSINE","Projection":{"ProjectionType":"ALL"}}]}
          """;
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + node.address().getPort()))
              .header("X-Amz-Target", "DynamoDB_20120810.CreateTable")
              .header("Content-Type", "application/x-amz-json-1.0")
              .POST(HttpRequest.BodyPublishers.ofString(table))
              .build();
      String refusal = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
      assertTrue(refusal.contains("Vector indexes need data format 10"), refusal);
    }
  }

  @Test
  void aNewServerPartitionsIndexesAtOnce() throws IOException {
    Node.start(NodeConfiguration.builder().port(0).dataDirectory(directory.resolve("new")).build())
        .close();
    assertTrue(writesPartitionedFiles("new"));
  }

  /** By the options that RocksDB recorded last for the first data group. */
  private boolean writesPartitionedFiles(String name) throws IOException {
    Path group = directory.resolve(name).resolve("groups/1");
    String generation = Files.readAllLines(group.resolve("CURRENT")).getFirst().split("=", -1)[1];
    try (Stream<Path> files = Files.list(group.resolve(generation))) {
      Path options =
          files
              .filter(file -> file.getFileName().toString().matches("OPTIONS-\\d+"))
              .max(Comparator.naturalOrder())
              .orElseThrow();
      return Files.readString(options).contains("partition_filters=true");
    }
  }

  @Test
  void aServerWithoutAClusterUsesTheNewestFormat() throws IOException {
    NodeConfiguration.Builder alone =
        NodeConfiguration.builder().port(0).dataDirectory(directory.resolve("alone"));
    Node.start(alone.formats(OLD).build()).close();
    Node.start(alone.formats(NEW).build()).close();
    assertThrows(StorageException.class, () -> Node.start(alone.formats(OLD).build()));
  }
}
