package dev.partita.conformance.vectors;

import static dev.partita.conformance.vectors.VectorTable.ALL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.JvmPool;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.SdkClients;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.SmallDisk;
import dev.partita.conformance.nemesis.PlantedDefect;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.VectorDistanceFunction;

/** A server's graph through kills, damage and replacements of its items. */
@Tag("slow")
class GraphFaultsTest {
  private static final int ITEMS = 5_000;

  @TempDir Path directory;
  private final long seed = Seeds.ofCommit("GraphFaultsTest");
  private ServerProcess server;
  private DynamoDbClient sdk;
  private RawClient raw;

  private void start(String... options) {
    start(Map.of(), options);
  }

  private void start(Map<String, String> environment, String... options) {
    server = ServerProcess.launchPooled(JvmPool.SINGLE_SERVERS, directory, environment, options);
    assertTrue(server.awaitReady(), () -> "no server: " + server.output());
    sdk = SdkClients.of(server.address());
    raw = new RawClient(server.address());
  }

  private void kill() {
    server.kill();
    close();
  }

  @AfterEach
  void close() {
    server.close();
    sdk.close();
    raw.close();
  }

  private String metrics() {
    return raw.getFromAdmin("metrics").text();
  }

  private List<Path> files(String part) throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("vectors"))) {
      return files.filter(file -> file.getFileName().toString().contains(part)).toList();
    }
  }

  private void awaitCommitted(VectorTable table) {
    Patience.await(
        "the graph is saved",
        () -> {
          try {
            return table.metric(metrics(), "settled") == 1 && !files("segments_").isEmpty();
          } catch (IOException | UncheckedIOException changing) {
            return false;
          }
        });
  }

  /** Kills a new server whose saved graph lacks the last changes. */
  private VectorTable killWithUnsavedChanges() {
    start();
    VectorTable table =
        new VectorTable(() -> sdk, 16, VectorDistanceFunction.COSINE, seed).create(ALL);
    table.put(IntStream.range(0, ITEMS)).awaitGraphs(this::metrics).checkRecall(5);
    awaitCommitted(table);
    table.delete(IntStream.range(0, ITEMS).filter(id -> id / 1_000 % 2 == 0 && id % 7 > 0));
    table.put(IntStream.range(ITEMS - 1_500, ITEMS + 500));
    kill();
    return table;
  }

  @Test
  @Tag("long")
  void aGraphThatIsNotReconciledIsFound(@TempDir Path agents) throws IOException {
    VectorTable table = killWithUnsavedChanges();
    start(Map.of("JAVA_TOOL_OPTIONS", PlantedDefect.GRAPHS_WITHOUT_RECONCILIATION.agent(agents)));
    table.awaitGraphs(this::metrics);
    AssertionError found = assertThrows(AssertionError.class, () -> table.checkRecall(5));
    assertTrue(found.getMessage().contains("recall at"), found::getMessage);
  }

  @Test
  void searchesStayRight() throws IOException {
    VectorTable table = killWithUnsavedChanges();
    start();
    table.checkFilters(5, ALL);
    table.awaitGraphs(this::metrics).checkRecall(5);
    assertEquals(0, table.metric(metrics(), "failures"));
    awaitCommitted(table);

    kill();
    for (Path file : files(".vec")) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length / 2] ^= 1;
      Files.write(file, bytes);
    }
    start();
    table.checkFilters(5, ALL);
    table.awaitGraphs(this::metrics).checkRecall(2);
    assertEquals(1, table.metric(metrics(), "failures"));
    awaitCommitted(table);

    // While the files are mapped.
    for (Path file : files(".vex")) {
      try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
        byte[] noise = new byte[(int) open.length()];
        new Random(seed).nextBytes(noise);
        open.write(noise);
      }
    }
    table.checkRecall(2);
    Patience.await("the damage is reported", () -> table.metric(metrics(), "failures") > 1);
    table.awaitGraphs(this::metrics).checkRecall(2);

    // A higher minimum drops the graph, but nothing else in its directory.
    kill();
    Path notes = Files.writeString(directory.resolve("vectors/notes.txt"), "not a graph");
    start("--vector-graph-min=" + ITEMS);
    BooleanSupplier isDeleted = () -> notes.getParent().toFile().list().length <= 1;
    Patience.await("the files are deleted", isDeleted);
    table.put(IntStream.range(0, ITEMS)).awaitGraphs(this::metrics);
    awaitCommitted(table);
    sdk.deleteTable(r -> r.tableName(table.name));
    Patience.await("the files are deleted", isDeleted);
    assertTrue(Files.exists(notes));
  }

  @Test
  void theFilesOfAFailedMergeDoNotKeepTheDiskFull(@TempDir Path mountPoint) throws IOException {
    try (SmallDisk disk = SmallDisk.mount(mountPoint, 288)) {
      directory = disk.directory().resolve("data");
      start("--vector-graph-min=100");
      try {
        VectorTable table =
            new VectorTable(() -> sdk, 16, VectorDistanceFunction.COSINE, seed).create(ALL);
        table.put(IntStream.range(0, 200));
        awaitCommitted(table);
        kill();
        Path leftover = files("segments_").getFirst().resolveSibling("_zz.vec");
        Files.write(leftover, new byte[(int) directory.toFile().getUsableSpace() - (48 << 20)]);
        start("--vector-graph-min=100");
        Patience.await("the file is deleted", () -> Files.notExists(leftover));
        table.put(IntStream.range(200, 300)).awaitGraphs(this::metrics).checkRecall(2);
      } finally {
        server.kill();
      }
    }
  }

  @Test
  void copiesOfOneVectorDoNotHideOtherItems() {
    start();
    VectorTable table =
        new VectorTable(() -> sdk, 64, VectorDistanceFunction.COSINE, seed).create(ALL);
    Random random = new Random(seed);
    List<AttributeValue> vectors =
        Stream.generate(
                () -> {
                  float[] vector = new float[64];
                  IntStream.range(0, vector.length)
                      .forEach(i -> vector[i] = (float) random.nextGaussian());
                  return VectorTable.list(vector);
                })
            .limit(1_500)
            .toList();
    table.put(IntStream.range(0, 3_000), id -> vectors.get(id % 2 == 0 ? 0 : id / 2));
    table.awaitGraphs(this::metrics);
    awaitCommitted(table);
    double found =
        vectors.stream()
            .limit(100)
            .mapToDouble(vector -> table.check(table.search(ALL, vector, 1).build(), _ -> true))
            .sum();
    assertTrue(found >= 95, found + " of 100 items were found by their own vectors");
  }

  @Test
  void largeResultsDoNotExhaustASmallHeap() {
    start(Map.of("_JAVA_OPTIONS", "-Xmx96m -XX:+UseSerialGC"), "--memory=256M");
    VectorTable table =
        new VectorTable(() -> sdk, 2, VectorDistanceFunction.COSINE, seed).create(ALL);
    for (int id = 0; id < 40; id++) {
      Map<String, AttributeValue> item = table.item(id);
      item.put("text", AttributeValue.fromS("x".repeat(390_000)));
      table.put(item);
    }
    String keys =
        IntStream.range(0, 40)
            .mapToObj(id -> "{'id':{'N':'" + id + "'}}")
            .collect(Collectors.joining(","));
    String selects =
        IntStream.range(0, 25)
            .mapToObj(
                id -> "{'Statement':'SELECT * FROM " + table.name + " WHERE id = " + id + "'}")
            .collect(Collectors.joining(","));
    Map.of(
            "SearchVectors",
            "{'TableName':'T','IndexName':'all','TopK':40,'SearchVector':[{'N':'1'},{'N':'1'}]}",
            "BatchGetItem",
            "{'RequestItems':{'T':{'Keys':[" + keys + "]}}}",
            "BatchExecuteStatement",
            "{'Statements':[" + selects + "]}")
        .forEach((operation, text) -> {
          String body = text.replace("'T'", "'" + table.name + "'").replace('\'', '"');
          IntStream.range(0, 96)
              .boxed()
              .gather(Gatherers.mapConcurrent(32, _ -> raw.post(operation, body).status()))
              .forEach(
                  status -> assertTrue(status == 200 || status == 503, operation + " " + status));
          Patience.await("one alone succeeds", () -> raw.post(operation, body).status() == 200);
        });
  }
}
