package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.testing.reference.Json;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * Kills the server at random moments while many clients write, restarts it on the same directory
 * and checks every acknowledged write. {@code -Dpartita.crash.rounds} sets the number of rounds.
 *
 * <p>The time until a kill is measured in responses, not in seconds, so that a slow machine tests
 * as much as a fast one.
 */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "kills one process; NemesisTest kills nodes")
@Tag("slow")
class CrashTest {
  private static final int ROUNDS = Integer.getInteger("partita.crash.rounds", 6);
  private static final int WRITERS = 24;
  private static final int COUNTERS = 3;
  private static final int CLIENTS_PER_COUNTER = 3;

  /** The server is killed after this many responses at the latest. */
  private static final int ANSWERS_MAX = 1_500;

  /** The stream is read from its beginning, which takes longer each time. */
  private static final int ROUNDS_BETWEEN_REPLAYS = 10;

  private static final String[] GROUPS = {"--replication-groups", "3"};
  private static final String ITEMS = "items";
  private static final String NUMBERS = "numbers";

  private static final String KEYS_ONLY =
      """
      'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
                              {'AttributeName':'s','AttributeType':'S'}]\
      """;

  /** Indexes on the versions, which every write changes, and a stream. */
  private static final String INDEXES =
      """
      'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'},
                              {'AttributeName':'s','AttributeType':'S'},
                              {'AttributeName':'v','AttributeType':'S'}],
      'LocalSecondaryIndexes':[{'IndexName':'local','Projection':{'ProjectionType':'ALL'},
        'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},
                     {'AttributeName':'v','KeyType':'RANGE'}]}],
      'GlobalSecondaryIndexes':[{'IndexName':'global','Projection':{'ProjectionType':'ALL'},
        'KeySchema':[{'AttributeName':'s','KeyType':'HASH'},
                     {'AttributeName':'v','KeyType':'RANGE'}]}],
      'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}\
      """;

  private final long seed = Seeds.next("CrashTest");
  private final Random random = new Random(seed);
  private final List<CrashWriter> writers = new ArrayList<>();
  private final List<CrashCounter> counters = new ArrayList<>();

  /** Tables that certainly exist, and those that may exist. */
  private final Set<String> tables = new HashSet<>(Set.of(ITEMS, NUMBERS));

  private final Set<String> uncertainTables = new HashSet<>();

  /** The time of the last start that was not interrupted. */
  private long startNanos;

  @Test
  void everyAcknowledgedWriteSurvivesKills(@TempDir Path directory) throws Exception {
    for (int i = 0; i < WRITERS; i++) {
      writers.add(new CrashWriter(ITEMS, "w" + i, random.nextLong()));
    }
    for (int i = 0; i < COUNTERS; i++) {
      counters.add(new CrashCounter(NUMBERS, "c" + i));
    }
    Path data = directory.resolve("data");
    try (ServerProcess server = start(data);
        RawClient client = new RawClient(server.address())) {
      createTable(client, ITEMS, INDEXES);
      createTable(client, NUMBERS);
      counters.forEach(counter -> counter.create(client));
      loadAndKill(server, client, 0);
    }
    int round = 1;
    for (; round < ROUNDS || hardlyAnythingHappened(); round++) {
      if (random.nextInt(5) == 0) {
        killWhileStarting(data);
      }
      try (ServerProcess server = start(data);
          RawClient client = new RawClient(server.address())) {
        check(client, round);
        if (round % ROUNDS_BETWEEN_REPLAYS == 0) {
          replay(server, round);
        }
        loadAndKill(server, client, round);
      }
    }
    try (ServerProcess server = start(data);
        RawClient client = new RawClient(server.address())) {
      check(client, round);
      replay(server, round);
      assertEquals(0, server.terminate(), "exit code after SIGTERM");
    }
    System.out.println("CrashTest: " + versions() + " versions, " + increments() + " increments");
  }

  private long versions() {
    return writers.stream().mapToLong(CrashWriter::versions).sum();
  }

  private long increments() {
    return counters.stream().mapToLong(CrashCounter::acknowledged).sum();
  }

  private boolean hardlyAnythingHappened() {
    return versions() <= 2L * ROUNDS || increments() <= ROUNDS;
  }

  private ServerProcess start(Path data) {
    long begin = System.nanoTime();
    ServerProcess server = ServerProcess.start(data, GROUPS);
    startNanos = System.nanoTime() - begin;
    return server;
  }

  private void killWhileStarting(Path data) throws InterruptedException {
    try (ServerProcess server = ServerProcess.launch(data, GROUPS)) {
      TimeUnit.NANOSECONDS.sleep(random.nextLong(startNanos));
      server.kill();
    }
  }

  private static void createTable(RawClient client, String name) {
    createTable(client, name, KEYS_ONLY);
  }

  private static void createTable(RawClient client, String name, String more) {
    RawClient.Answer answer =
        client.post(
            "CreateTable",
            """
            {'TableName':'%s','BillingMode':'PAY_PER_REQUEST',
             'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},
                          {'AttributeName':'s','KeyType':'RANGE'}],%s}\
            """
                .formatted(name, more));
    assertEquals(200, answer.status(), answer::text);
  }

  private void loadAndKill(ServerProcess server, RawClient client, int round)
      throws InterruptedException, ExecutionException, TimeoutException {
    long enough = answers() + random.nextInt(ANSWERS_MAX);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> running = new ArrayList<>();
      for (CrashWriter writer : writers) {
        running.add(threads.submit(() -> writer.writeUntilGone(client)));
      }
      for (CrashCounter counter : counters) {
        for (int i = 0; i < CLIENTS_PER_COUNTER; i++) {
          running.add(threads.submit(() -> counter.raiseUntilGone(client)));
        }
      }
      Future<?> tableChanges = threads.submit(() -> changeTables(client, round));
      Patience.await("enough answers", () -> answers() >= enough || hasFailed(running));
      server.kill();
      for (Future<?> one : running) {
        one.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
      }
      tableChanges.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    }
  }

  /** The number of responses to writes in all rounds. */
  private long answers() {
    return writers.stream().mapToLong(CrashWriter::answers).sum()
        + counters.stream().mapToLong(CrashCounter::answers).sum();
  }

  private static boolean hasFailed(List<Future<?>> running) {
    return running.stream().anyMatch(one -> one.state() == Future.State.FAILED);
  }

  /** Creates a table and deletes another, and records which certainly exist. */
  private void changeTables(RawClient client, int round) {
    String created = "round-" + round;
    uncertainTables.add(created);
    try {
      createTable(client, created);
      tables.add(created);
      uncertainTables.remove(created);
      for (String deleted : List.copyOf(tables)) {
        if (deleted.startsWith("round-") && round % 2 == 0) {
          tables.remove(deleted);
          uncertainTables.add(deleted);
          RawClient.Answer answer = client.post("DeleteTable", "{'TableName':'" + deleted + "'}");
          assertEquals(200, answer.status(), answer::text);
          uncertainTables.remove(deleted);
        }
      }
    } catch (UncheckedIOException gone) {
      // The tables of this request remain among the uncertain ones.
    }
  }

  private void check(RawClient client, int round) {
    String context = "round " + round + ", seed " + seed;
    List<String> wrong = new ArrayList<>();
    Map<String, Map<String, Json.ObjectOf>> collections = new TreeMap<>();
    long bytes = 0;
    long count = 0;
    for (Json.ObjectOf item : scan(client)) {
      bytes += size(item);
      count++;
      collections
          .computeIfAbsent(CrashWriter.value(item, "p", "S"), name -> new HashMap<>())
          .put(CrashWriter.value(item, "s", "S"), item);
    }
    for (CrashWriter writer : writers) {
      wrong.addAll(writer.check(collections.getOrDefault(writer.name(), Map.of())));
    }
    for (CrashCounter counter : counters) {
      String problem = counter.check(counter.read(client));
      if (!problem.isEmpty()) {
        wrong.add(problem);
      }
    }
    assertEquals(List.of(), wrong, context);
    Json.ObjectOf description = describe(client, ITEMS);
    assertEquals(Json.number((double) count), description.members().get("ItemCount"), context);
    assertEquals(Json.number((double) bytes), description.members().get("TableSizeBytes"), context);
    RawClient.Answer indexes = client.postToAdmin("check-index", "{'TableName':'" + ITEMS + "'}");
    assertEquals(
        Optional.of(Json.flag(true)),
        indexes.json().member("Consistent"),
        context + indexes.text());
    checkTables(client, context);
  }

  private void replay(ServerProcess process, int round) {
    try (DynamoDbClient client = SdkClients.of(process.address())) {
      StreamReplay.check(process.address(), client, ITEMS, "round " + round + ", seed " + seed);
    }
  }

  private void checkTables(RawClient client, String context) {
    RawClient.Answer answer = client.post("ListTables", "{}");
    Set<String> listed = new HashSet<>();
    for (Json name : ((Json.ArrayOf) answer.json().member("TableNames").orElseThrow()).elements()) {
      listed.add(((Json.Text) name).text());
    }
    for (String table : listed) {
      assertEquals("ACTIVE", describe(client, table).text("TableStatus").orElse(""), context);
    }
    Set<String> missing = new HashSet<>(tables);
    missing.removeAll(listed);
    assertEquals(Set.of(), missing, "tables lost, " + context);
    Set<String> tooMany = new HashSet<>(listed);
    tooMany.removeAll(tables);
    tooMany.removeAll(uncertainTables);
    assertEquals(Set.of(), tooMany, "tables back, " + context);
    listed.stream().filter(uncertainTables::contains).forEach(tables::add);
    uncertainTables.clear();
  }

  private static Json.ObjectOf describe(RawClient client, String table) {
    RawClient.Answer answer = client.post("DescribeTable", "{'TableName':'" + table + "'}");
    assertEquals(200, answer.status(), answer::text);
    return (Json.ObjectOf) answer.json().member("Table").orElseThrow();
  }

  private static List<Json.ObjectOf> scan(RawClient client) {
    List<Json.ObjectOf> items = new ArrayList<>();
    String start = "";
    do {
      RawClient.Answer answer =
          client.post("Scan", "{'TableName':'" + ITEMS + "','ConsistentRead':true" + start + "}");
      assertEquals(200, answer.status(), answer::text);
      Json.ObjectOf page = answer.json();
      for (Json item : ((Json.ArrayOf) page.member("Items").orElseThrow()).elements()) {
        items.add((Json.ObjectOf) item);
      }
      start =
          page.member("LastEvaluatedKey")
              .map(key -> ",'ExclusiveStartKey':" + key.print())
              .orElse("");
    } while (!start.isEmpty());
    return items;
  }

  /** The size by AWS's rules: names and values in bytes. */
  private static long size(Json.ObjectOf item) {
    long bytes = 0;
    for (Map.Entry<String, Json> attribute : item.members().entrySet()) {
      Json.ObjectOf value = (Json.ObjectOf) attribute.getValue();
      bytes += attribute.getKey().length();
      bytes +=
          value
              .text("S")
              .map(text -> text.getBytes(StandardCharsets.UTF_8).length)
              .orElseGet(() -> Base64.getDecoder().decode(value.text("B").orElseThrow()).length);
    }
    return bytes;
  }
}
