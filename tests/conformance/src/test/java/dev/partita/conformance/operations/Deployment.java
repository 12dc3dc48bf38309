package dev.partita.conformance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.CommandRun;
import dev.partita.conformance.JvmPool;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.growth.Operator;
import dev.partita.testing.Directories;
import dev.partita.testing.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeDefinition;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.KeySchemaElement;

/**
 * A cluster run with configuration files and commands. Nodes have one-letter names, so a string
 * names several.
 */
final class Deployment implements AutoCloseable {
  private static final String TABLE = "things";

  private final Path directory;
  private final String settings;
  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<String, ServerProcess> running = new TreeMap<>();
  private final Map<String, String> items = new TreeMap<>();
  private final Random random = new Random(20);

  Deployment(Path directory, String settings) {
    this.directory = directory;
    this.settings = settings;
  }

  private static List<String> each(String nodes) {
    return nodes.chars().mapToObj(Character::toString).toList();
  }

  Path data(String node) {
    return directory.resolve(node);
  }

  Path configuration(String node) {
    return directory.resolve(node + ".conf");
  }

  ServerProcess node(String name) {
    return running.get(name);
  }

  String address(String node) {
    return "127.0.0.1:" + ports.computeIfAbsent(node, _ -> FreePorts.first(2));
  }

  /** Later configurations give these nodes other ports. */
  void move(String nodes) {
    each(nodes).forEach(ports::remove);
  }

  /** With no {@code listed} nodes, configures single servers. */
  void configure(String nodes, String listed) throws IOException {
    String list =
        each(listed).stream()
            .map(node -> node + "=" + address(node))
            .collect(Collectors.joining(", "));
    for (String node : each(nodes)) {
      Files.writeString(
          configuration(node),
          "port: 0\ndata: "
              + data(node)
              + "\n"
              + settings
              + "\n"
              + (listed.isEmpty()
                  ? ""
                  : "cluster: shop\nnode: " + node + "\nnodes: " + list + "\n"));
    }
  }

  void launch(String nodes) {
    for (String node : each(nodes)) {
      running.put(
          node,
          ServerProcess.launchPooled(
              JvmPool.CLUSTER_NODES,
              data(node),
              Map.of(),
              "--config",
              configuration(node).toString()));
    }
  }

  void start(String nodes) {
    launch(nodes);
    awaitStarted(nodes);
  }

  void awaitStarted(String nodes) {
    each(nodes)
        .forEach(name ->
            assertTrue(node(name).awaitReady(), () -> String.join("\n", node(name).output())));
  }

  void kill(String nodes) {
    each(nodes).forEach(node -> running.remove(node).kill());
  }

  void stop(String node) {
    assertEquals(0, running.remove(node).stop());
  }

  /** Like {@link #stop}, but with a real SIGTERM, which costs the next start a new JVM. */
  void terminate(String node) {
    assertEquals(0, running.remove(node).terminate());
  }

  void wipe(String nodes) throws IOException {
    for (String node : each(nodes)) {
      Directories.empty(data(node));
    }
  }

  /** Runs {@code partita cluster} against a node, checks the exit code and returns the output. */
  String command(String node, int exitCode, String words) throws IOException, InterruptedException {
    CommandRun run =
        CommandRun.of(("cluster " + words + " --endpoint " + node(node).address()).split(" ", -1));
    assertEquals(exitCode, run.exitCode(), run.output());
    return run.output();
  }

  String get(String node, String path) {
    try (RawClient client = new RawClient(node(node).address())) {
      return new String(client.getFromAdmin(path).bytes(), StandardCharsets.UTF_8);
    }
  }

  void awaitText(String node, String path, String text) {
    AtomicReference<String> last = new AtomicReference<>();
    try {
      Operator.await(
          () -> text,
          () -> {
            last.set(get(node, path));
            return last.get().contains(text);
          });
    } catch (RuntimeException | AssertionError failed) {
      running.forEach((name, process) ->
          process.output().forEach(line -> System.out.println(name + ": " + line)));
      throw new AssertionError(
          "no " + text + " in " + String.valueOf(last).replaceAll("\\s+", " "), failed);
    }
  }

  void awaitLogged(String name, String text) {
    Patience.await(
        () -> text + " in " + node(name).output(),
        () -> node(name).output().stream().anyMatch(line -> line.contains(text)));
  }

  void awaitHealthy() {
    for (String node : running.keySet()) {
      awaitText(node, "cluster", "\"healthy\"");
      Patience.await(node + " is ready", () -> get(node, "health/ready").equals("ready\n"));
    }
  }

  /** Retries until a request succeeds. */
  private void request(String node, Consumer<DynamoDbClient> request) {
    AtomicReference<SdkException> failure = new AtomicReference<>();
    try (DynamoDbClient client = SdkClients.of(node(node).address())) {
      Patience.await(
          () -> "success after " + failure,
          () -> {
            try {
              request.accept(client);
              return true;
            } catch (SdkException failed) {
              failure.set(failed);
              return false;
            }
          });
    }
  }

  void createTable(String node) {
    request(
        node,
        client -> {
          if (client.listTables().tableNames().isEmpty()) {
            client.createTable(table ->
                table
                    .tableName(TABLE)
                    .billingMode("PAY_PER_REQUEST")
                    .keySchema(
                        KeySchemaElement.builder().attributeName("k").keyType("HASH").build())
                    .attributeDefinitions(
                        AttributeDefinition.builder().attributeName("k").attributeType("S").build())
                    .streamSpecification(
                        stream -> stream.streamEnabled(true).streamViewType("NEW_AND_OLD_IMAGES")));
          }
        });
  }

  private void put(DynamoDbClient client, String key, int bytes) {
    byte[] value = new byte[bytes / 2];
    random.nextBytes(value);
    String text = HexFormat.of().formatHex(value);
    client.putItem(put ->
        put.tableName(TABLE)
            .item(Map.of("k", AttributeValue.fromS(key), "v", AttributeValue.fromS(text))));
    items.put(key, text);
  }

  void write(String node, int count, int bytes) {
    int end = items.size() + count;
    request(
        node,
        client -> {
          while (items.size() < end) {
            put(client, "key" + items.size(), bytes);
          }
        });
  }

  /** Counts the eventually consistent reads that see the write just before them. */
  int readOwnWrites(String node, int count) {
    int seen = 0;
    try (DynamoDbClient client = SdkClients.of(node(node).address())) {
      for (int round = 0; round < count; round++) {
        String key = "key" + items.size();
        put(client, key, 100);
        seen +=
            client
                    .getItem(
                        get -> get.tableName(TABLE).key(Map.of("k", AttributeValue.fromS(key))))
                    .hasItem()
                ? 1
                : 0;
      }
    }
    return seen;
  }

  private static Map<String, String> scan(DynamoDbClient client, boolean isConsistent) {
    return client
        .scanPaginator(scan -> scan.tableName(TABLE).consistentRead(isConsistent))
        .items()
        .stream()
        .collect(Collectors.toMap(item -> item.get("k").s(), item -> item.get("v").s()));
  }

  private void assertItems(Map<String, String> found) {
    assertTrue(items.equals(found), "found " + found.size() + " items, expected " + items.size());
  }

  void assertAllItems(String node) {
    request(node, client -> assertItems(scan(client, true)));
  }

  /** An eventually consistent scan, without retries. */
  void assertAllItemsAtOnce(String node) {
    try (DynamoDbClient client = SdkClients.of(node(node).address())) {
      assertItems(scan(client, false));
    }
  }

  /** Flips a bit in the largest file of a node whose relative path matches. */
  void flip(String node, String pattern) throws IOException {
    try (Stream<Path> files = Files.walk(data(node))) {
      Path file =
          files
              .filter(path -> data(node).relativize(path).toString().matches(pattern))
              .max(Comparator.comparingLong(path -> path.toFile().length()))
              .orElseThrow();
      byte[] bytes = Files.readAllBytes(file);
      bytes[Math.min(2_000, bytes.length / 2)] ^= 4;
      Files.write(file, bytes, StandardOpenOption.WRITE);
    }
  }

  @Override
  public void close() {
    ServerProcess.closeAll(running.values());
  }
}
