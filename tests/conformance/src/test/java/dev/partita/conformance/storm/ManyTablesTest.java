package dev.partita.conformance.storm;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.access.RoleSessions;
import dev.partita.conformance.dax.DaxProcesses;
import dev.partita.testing.FreePorts;
import dev.partita.testing.LoopbackServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Uses the features of many tables while the object store, Kinesis and another region are down, and
 * compares the live heap with the shares of {@code memory}. Then fills the tables' share, and sends
 * large requests. Prints what each feature costs. {@code -Dpartita.tables} sets the number of
 * tables, {@code -Dpartita.tables.mebibytes} the memory, and {@code -Dpartita.tables.strikes} the
 * rounds of large requests.
 */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "is about the memory of one process")
@Tag("slow")
class ManyTablesTest {
  private static final int TABLES = Integer.getInteger("partita.tables", 40);
  private static final int MEBIBYTES = Integer.getInteger("partita.tables.mebibytes", 320);
  private static final long HEAP_BYTES = ((long) MEBIBYTES << 20) * 3 / 8;

  /** For the caches of expressions, samples, metrics, insights and the inspector. */
  private static final long CACHE_BYTES = HEAP_BYTES * 7 / 32;

  /** What docs/operate/sizing.md says that a table with a stream and an index is charged. */
  private static final long TABLE_BYTES = 26 << 10;

  private static final int TABLES_PER_REPLICA = 25;
  private static final int TABLES_PER_RECOVERY = 5;
  private static final int TABLES_PER_SESSION = 5;

  /** A 16th of each of the two regions' heap, at 128 KiB each. */
  private static final long GRAPHS_MAX = HEAP_BYTES / 2 / 16 / (128 << 10);

  private static final int VECTOR_TABLES = Math.clamp(GRAPHS_MAX + 2, 1, TABLES);
  private static final int STRIKES = Integer.getInteger("partita.tables.strikes", 2);
  private static final int ITEMS = 12;
  private static final int LONG_KEYS = 20_000;
  private static final int BATCH_KEYS = 100;
  private static final String REGIONS = "--regions=us-east-1,eu-west-1";
  private static final String STREAM =
      "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}";
  private static final String INDEX =
      """
      'AttributeDefinitions':[{'AttributeName':'g','AttributeType':'S'}],
      'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byG',
        'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],
        'Projection':{'ProjectionType':'ALL'}}}]\
      """;

  private static final String VECTOR_INDEX =
      """
      'VectorIndexUpdates':[{'Create':{'IndexName':'near','VectorAttribute':{'AttributeName':'v'},
        'Dimensions':2,'DistanceFunction':'EUCLIDEAN','Projection':{'ProjectionType':'ALL'}}}]\
      """;

  private final int daxPort = FreePorts.first(1);
  @TempDir private Path directory;
  private HttpServer kinesis;
  private ProcessBuilder command;
  private ServerProcess server;
  private RawClient client;
  private long measuredBytes;
  private int writes;

  @BeforeEach
  void startKinesis() throws IOException {
    kinesis =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.first(1)),
            0,
            "/",
            exchange -> {
              try (exchange) {
                exchange.getRequestBody().readAllBytes();
                exchange.sendResponseHeaders(200, 2);
                exchange.getResponseBody().write(new byte[] {'{', '}'});
              }
            });
    kinesis.start();
  }

  @AfterEach
  void stopKinesis() {
    kinesis.stop(0);
  }

  @AfterEach
  void stop() {
    if (server != null) {
      client.close();
      server.close();
    }
  }

  @Test
  void theHeapStaysWithinItsSharesAndTheServerRestartsWhenItIsFull() throws Exception {
    Path store = Files.createDirectory(directory.resolve("store"));
    command = install(store);
    start();
    long emptyBytes = measure("empty server").bytes();

    createTables();
    addVectorIndexes();
    addDestinations();
    kinesis.stop(0);
    control("link", "'From':'us-east-1','To':'eu-west-1','State':'cut'");
    Files.move(store, directory.resolve("unmounted"));
    Files.createFile(store);
    useTables();
    measure("writes during outages");
    readStreams();
    startSessions();
    readLongKeys();
    LiveHeap used = measure("long keys");
    System.out.println(used.largestClasses());
    assertTrue(
        used.bytes() - emptyBytes <= TABLES * TABLE_BYTES + CACHE_BYTES, used::largestClasses);

    StormTables.create(client);
    int largeTables = createLargeTablesUntilRefused();
    stop();
    start();
    forEachTable(table ->
        assertTrue(call("Scan", table, "'Select':'COUNT'").contains("\"Count\":" + ITEMS + ",")));
    for (int table = 0; table < largeTables; table++) {
      call("Scan", "{'TableName':'large" + table + "'}");
    }
    LiveHeap full = measure("restart with " + largeTables + " large tables");
    assertTrue(full.bytes() - emptyBytes <= HEAP_BYTES / 2 + CACHE_BYTES, full::largestClasses);
    sendLargeRequests();
    assertEquals("LimitExceededException", createLarge("another").errorType());
    call("DeleteTable", "{'TableName':'large0'}");
    Patience.await("room for a table", () -> createLarge("another").status() == 200);

    restartWithDax();
    LiveHeap cached = readThroughDax();
    assertTrue(cached.bytes() - emptyBytes <= HEAP_BYTES / 2 + CACHE_BYTES, cached::largestClasses);
  }

  private ProcessBuilder install(Path store) throws IOException {
    ProcessBuilder installed =
        Installation.in(directory.resolve("partita"))
            .start(
                Storm.OPEN_FILES_MAX,
                List.of(
                    "--memory=" + MEBIBYTES + "M",
                    "--data=" + directory.resolve("data"),
                    "--object-store=" + store,
                    REGIONS,
                    "--durability=async",
                    "--kinesis-endpoint=http://127.0.0.1:" + kinesis.getAddress().getPort(),
                    "--vector-graph-min=1",
                    "--auth=warn",
                    "--inspect",
                    "--test-controls"));
    installed.environment().keySet().removeIf(name -> name.startsWith("AWS_"));
    installed.environment().putAll(LoopbackServer.ENVIRONMENT);
    return installed;
  }

  private void start() {
    server = ServerProcess.start(command);
    client = RawClient.ofCluster(server.address());
  }

  private void createTables() throws IOException {
    forEachTable(table ->
        call(
            "CreateTable",
            """
            {'TableName':'%s','BillingMode':'PAY_PER_REQUEST',
             'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
             'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}\
            """
                .formatted(name(table))));
    measure("unused tables");
    useTables();
    measure("reads and writes");
    forEachTable(table -> call("UpdateTable", table, STREAM));
    useTables();
    measure("streams");
    forEachTable(table -> call("UpdateTable", table, INDEX));
    forEachTable(this::awaitActive);
    useTables();
    measure("global indexes");
    forEachTable(table -> {
      call(
          "UpdateTimeToLive",
          table,
          "'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'x'}");
      if (table % TABLES_PER_RECOVERY == 0) {
        call(
            "UpdateContinuousBackups",
            table,
            "'PointInTimeRecoverySpecification':{'PointInTimeRecoveryEnabled':true}");
        call("UpdateContributorInsights", table, "'ContributorInsightsAction':'ENABLE'");
      }
      if (table % TABLES_PER_REPLICA == 0) {
        call("UpdateTable", table, "'ReplicaUpdates':[{'Create':{'RegionName':'eu-west-1'}}]");
      }
    });
    forEachTable(this::awaitActive);
    measure("time to live, recovery, insights, replicas");
  }

  private void addVectorIndexes() throws IOException {
    IntStream.range(0, VECTOR_TABLES)
        .parallel()
        .forEach(table -> call("UpdateTable", table, VECTOR_INDEX));
    IntStream.range(0, VECTOR_TABLES).forEach(this::awaitActive);
    String search = "'IndexName':'near','SearchVector':[{'N':'0'},{'N':'0'}],'TopK':1";
    // The JVM reports a little less heap than it was given.
    long graphsMin = Math.min(VECTOR_TABLES, GRAPHS_MAX * 3 / 4);
    Patience.await("complete graphs", () -> countGraphs("settled", " 1") >= graphsMin);
    for (int table = 0; table < VECTOR_TABLES; table++) {
      assertTrue(call("SearchVectors", table, search).contains("\"p\":{\"S\":\"0\"}"));
    }
    long graphs = countGraphs("ready", "");
    assertTrue(graphs <= GRAPHS_MAX, graphs + " graphs");
    measure(VECTOR_TABLES + " vector indexes with " + graphs + " graphs");
  }

  private long countGraphs(String metric, String ending) {
    return client
        .getFromAdmin("metrics")
        .text()
        .lines()
        .filter(line -> line.startsWith("partita_vector_graph_" + metric) && line.endsWith(ending))
        .count();
  }

  private void addDestinations() throws IOException {
    String stream = "'StreamArn':'arn:aws:kinesis:us-east-1:000000000000:stream/changes'";
    forEachTable(table -> call("EnableKinesisStreamingDestination", table, stream));
    forEachTable(table -> {
      String body = "{'TableName':'" + name(table) + "'}";
      Patience.await(
          "an active destination",
          () -> call("DescribeKinesisStreamingDestination", body).contains("\"ACTIVE\""));
    });
    measure("Kinesis destinations");
  }

  /** Reads each shard with an iterator of its own. */
  private void readStreams() throws IOException {
    forEachTable(table -> {
      String described = call("DescribeTable", "{'TableName':'" + name(table) + "'}");
      String stream = "'StreamArn':'" + texts(described, "LatestStreamArn").getFirst() + "'";
      List<String> shards = texts(callStreams("DescribeStream", stream), "ShardId");
      assertFalse(shards.isEmpty());
      for (String shard : shards) {
        String position = ",'ShardIteratorType':'TRIM_HORIZON','ShardId':'" + shard + "'";
        String iterator =
            texts(callStreams("GetShardIterator", stream + position), "ShardIterator").getFirst();
        callStreams("GetRecords", "'Limit':1,'ShardIterator':'" + iterator + "'");
      }
    });
    measure("shard iterators");
  }

  private String callStreams(String operation, String members) {
    RawClient.Answer answer = client.postToStreams(operation, "{" + members + "}");
    assertEquals(200, answer.status(), answer::text);
    return answer.text();
  }

  private static List<String> texts(String json, String member) {
    return Pattern.compile("\"" + member + "\":\"([^\"]+)")
        .matcher(json)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  /** DAX serves only one region, and leaves the tables less than they have taken. */
  private void restartWithDax() throws IOException {
    stop();
    Files.move(directory.resolve("data/regions"), directory.resolve("other-regions"));
    command.command().remove(REGIONS);
    command.command().addAll(List.of("--dax", "--dax-port=" + daxPort));
    start();
  }

  private LiveHeap readThroughDax() throws IOException {
    Map<String, AttributeValue> key = Map.of("p", AttributeValue.fromS("0"));
    try (DynamoDbClient dax = DaxProcesses.client(URI.create("dax://127.0.0.1:" + daxPort), 10)) {
      forEachTable(
          table -> assertTrue(dax.getItem(r -> r.tableName(name(table)).key(key)).hasItem()));
    }
    return measure("DAX");
  }

  private void startSessions() throws IOException {
    RoleSessions sessions =
        new RoleSessions(server.address(), directory.resolve("data/administrator.credentials"));
    forEachTable(first ->
        sessions.describe(
            IntStream.range(first, first + TABLES_PER_SESSION)
                .mapToObj(table -> name(table % TABLES))
                .toList()));
    measure("sessions");
  }

  /** Several kinds at once, which together need more than the requests' usual share. */
  private void sendLargeRequests() throws Exception {
    List<Callable<Object>> clients = new ArrayList<>();
    for (Attack kind :
        List.of(new LargeSets(), new ManyMaps(), new LargeItems(StormTables.LISTS, 10))) {
      clients.add(() -> {
        for (int strike = 0; strike < STRIKES; strike++) {
          try (Connections connections = new Connections(server.address())) {
            kind.strike(connections);
          } catch (IOException cutOff) {
            // The server may close the connection.
          }
        }
        return kind;
      });
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Object> each : threads.invokeAll(clients)) {
        each.get();
      }
    }
    assertTrue(server.isAlive(), () -> "it ended: " + server.output());
    String item = "{'p':{'S':'0'},'large':{'S':'%s'}}".formatted("x".repeat(390_000));
    call("PutItem", TABLES - 1, "'Item':" + item);
    measure("large requests");
  }

  private void awaitActive(int table) {
    Patience.await(
        name(table) + " is active",
        () -> !call("DescribeTable", "{'TableName':'" + name(table) + "'}").contains("ATING\""));
  }

  /** Writes and reads nearly every partition. */
  private void useTables() {
    writes++;
    String puts =
        join(
            ITEMS,
            item ->
                """
                {'PutRequest':{'Item':{'p':{'S':'%d'},'g':{'S':'%d'},'n':{'N':'%d'},
                  'v':{'L':[{'N':'%d'},{'N':'0'}]}}}}\
                """
                    .formatted(item, item, writes, item));
    forEachTable(table -> {
      call("BatchWriteItem", "{'RequestItems':{'%s':[%s]}}".formatted(name(table), puts));
      call("GetItem", table, "'Key':{'p':{'S':'0'}}");
      call("Scan", table, "'Select':'COUNT'");
    });
  }

  /** Reads keys of the maximum length, slowly enough for each partition to sample most. */
  private void readLongKeys() {
    int tables = Math.min(TABLES, BATCH_KEYS);
    String padding = "k".repeat(2_030);
    for (int batch = 0; batch < Math.max(LONG_KEYS, 20 * TABLES) / tables; batch++) {
      int first = batch * tables;
      String keys =
          join(
              tables,
              key ->
                  "'%s':{'Keys':[{'p':{'S':'%d%s'}}]}"
                      .formatted(name((first + key) % TABLES), first + key, padding));
      call("BatchGetItem", "{'RequestItems':{" + keys + "}}");
    }
  }

  private int createLargeTablesUntilRefused() {
    for (int count = 0; ; count++) {
      RawClient.Answer answer = createLarge("large" + count);
      if (answer.status() != 200) {
        assertEquals("LimitExceededException", answer.errorType(), answer::text);
        assertTrue(answer.message().contains("raise the setting 'memory'"), answer::text);
        return count;
      }
    }
  }

  /** A table with 100 partitions, which each load the long definition of a local index. */
  private RawClient.Answer createLarge(String name) {
    String attributes = join(20, number -> "'" + number + "a".repeat(250) + "'");
    return client.post(
        "CreateTable",
        """
        {'TableName':'%s',
         'ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':99000},
         'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
           {'AttributeName':'s','AttributeType':'S'},{'AttributeName':'l','AttributeType':'S'}],
         'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},
           {'AttributeName':'s','KeyType':'RANGE'}],
         'LocalSecondaryIndexes':[{'IndexName':'byL','KeySchema':[
             {'AttributeName':'p','KeyType':'HASH'},{'AttributeName':'l','KeyType':'RANGE'}],
           'Projection':{'ProjectionType':'INCLUDE','NonKeyAttributes':[%s]}}]}\
        """
            .formatted(name, attributes));
  }

  private LiveHeap measure(String step) throws IOException {
    LiveHeap heap = LiveHeap.of(server);
    System.out.printf(
        "%tT %s: %d KiB of live heap, %+d bytes for each of %d tables%n",
        System.currentTimeMillis(),
        step,
        heap.bytes() >> 10,
        (heap.bytes() - measuredBytes) / TABLES,
        TABLES);
    measuredBytes = heap.bytes();
    return heap;
  }

  private static void forEachTable(IntConsumer action) {
    IntStream.range(0, TABLES).parallel().forEach(action);
  }

  private static String name(int table) {
    return "table" + table;
  }

  private static String join(int count, IntFunction<String> element) {
    return IntStream.range(0, count).mapToObj(element).collect(joining(","));
  }

  private void control(String name, String members) {
    RawClient.Answer answer = client.postToAdmin("test-controls/" + name, "{" + members + "}");
    assertEquals(200, answer.status(), answer::text);
  }

  private String call(String operation, int table, String members) {
    return call(operation, "{'TableName':'%s',%s}".formatted(name(table), members));
  }

  private String call(String operation, String body) {
    RawClient.Answer answer = client.post(operation, body);
    assertEquals(200, answer.status(), () -> operation + ": " + answer.text());
    return answer.text();
  }
}
