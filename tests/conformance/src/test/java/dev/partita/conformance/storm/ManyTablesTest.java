package dev.partita.conformance.storm;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Uses the features of many tables while the object store and another region are down, and compares
 * the live heap with the shares of {@code memory}. Prints what each feature costs. {@code
 * -Dpartita.tables} sets the number of tables, and {@code -Dpartita.tables.mebibytes} the memory.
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
  private static final int ITEMS = 12;
  private static final int LONG_KEYS = 20_000;
  private static final int BATCH_KEYS = 100;
  private static final String STREAM =
      "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}";
  private static final String INDEX =
      """
      'AttributeDefinitions':[{'AttributeName':'g','AttributeType':'S'}],
      'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byG',
        'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],
        'Projection':{'ProjectionType':'ALL'}}}]\
      """;

  @TempDir private Path directory;
  private ProcessBuilder command;
  private ServerProcess server;
  private RawClient client;
  private long measuredBytes;
  private int writes;

  @AfterEach
  void stop() {
    if (server != null) {
      client.close();
      server.close();
    }
  }

  @Test
  void theHeapStaysWithinItsSharesAndTheServerRestartsWhenItIsFull() throws IOException {
    Path store = Files.createDirectory(directory.resolve("store"));
    command =
        Installation.in(directory.resolve("partita"))
            .start(
                Storm.OPEN_FILES_MAX,
                List.of(
                    "--memory=" + MEBIBYTES + "M",
                    "--data=" + directory.resolve("data"),
                    "--object-store=" + store,
                    "--regions=us-east-1,eu-west-1",
                    "--durability=async",
                    "--inspect",
                    "--test-controls"));
    start();
    long emptyBytes = measure("empty server").bytes();

    createTables();
    control("link", "'From':'us-east-1','To':'eu-west-1','State':'cut'");
    Files.move(store, directory.resolve("unmounted"));
    Files.createFile(store);
    useTables();
    readLongKeys();
    LiveHeap used = measure("long keys, outages");
    System.out.println(used.largestClasses());
    assertTrue(
        used.bytes() - emptyBytes <= TABLES * TABLE_BYTES + CACHE_BYTES, used::largestClasses);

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
    assertEquals("LimitExceededException", createLarge("another").errorType());
    call("DeleteTable", "{'TableName':'large0'}");
    Patience.await("room for a table", () -> createLarge("another").status() == 200);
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
                "{'PutRequest':{'Item':{'p':{'S':'%d'},'g':{'S':'%d'},'n':{'N':'%d'}}}}"
                    .formatted(item, item, writes));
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
