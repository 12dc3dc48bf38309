package dev.partita.conformance.kcl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.ServerProcess;
import dev.partita.testing.reference.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.streams.DynamoDbStreamsClient;

/**
 * Tests the Kinesis Client Library 3.x with the DynamoDB Streams adapter 2.x, whose leases are
 * stored in Partita too. Every change of every item must arrive in order, also when shards are
 * replaced by their children and when a worker is killed.
 *
 * <p>According to their source code, the two libraries need:
 *
 * <ul>
 *   <li>Stream ARNs of the form {@code arn:aws:dynamodb:REGION:12 digits:table/NAME/stream/LABEL}
 *       with a region that the SDK knows. The label must not contain {@code _} or {@code $}: the
 *       ARN is converted to a name by replacing colons with {@code _}, and later converted back.
 *   <li>DescribeStream without Limit, page after page with ExclusiveStartShardId until there is no
 *       LastEvaluatedShardId; each shard with its StartingSequenceNumber. A shard with children
 *       counts as closed in any case. The last shards of a DISABLED stream are still read.
 *   <li>Shard ids of the form {@code shardId-MILLIS-SOMETHING}, where MILLIS is the time when the
 *       shard was opened: leases of shards younger than six hours are kept.
 *   <li>Sequence numbers that consist of decimal digits and grow within a shard.
 *   <li>GetShardIterator with TRIM_HORIZON, LATEST and AFTER_SEQUENCE_NUMBER, also with the number
 *       of a record that was read long ago. After a TrimmedDataAccessException they continue at
 *       TRIM_HORIZON; after a ResourceNotFoundException the shard counts as ended.
 *   <li>GetRecords with Limit 1000; every record with SequenceNumber and
 *       ApproximateCreationDateTime. Only the end of a closed shard has no NextShardIterator.
 *   <li>DescribeStream with {@code ShardFilter} {@code CHILD_SHARDS} at that end. It must return
 *       all children on one page within ten attempts, about six seconds.
 *   <li>{@code ThrottlingException} or {@code LimitExceededException} for throttling,
 *       ExpiredIteratorException for an expired iterator.
 *   <li>Three tables: leases (updated with {@code AttributeUpdates} and {@code Expected}, scanned,
 *       and queried through the global index {@code LeaseOwnerToLeaseKeyIndex}, which is added with
 *       UpdateTable and awaited with DescribeTable), the coordinator's state (a lock of the
 *       DynamoDB lock client, with conditions) and the workers' statistics (the enhanced client).
 * </ul>
 */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "runs in memory, which a cluster does not")
@Tag("slow")
class KclTest {
  private static final int WRITERS = 3;
  private static final String APPLICATION = "consumer";
  private static final String TABLE = "changing";

  @TempDir private Path directory;

  private final List<KclWorkerProcess> workers = new ArrayList<>();
  private final List<ChangingItems> writers = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();

  @Test
  void aRestartedApplicationGetsEveryChangeInOrder() throws Exception {
    everyChangeComesInOrder(1, false);
  }

  @Tag("long")
  @Test
  void aNewApplicationGetsEveryChangeInOrder() throws Exception {
    everyChangeComesInOrder(4, true);
  }

  /**
   * Tests one run.
   *
   * @param groups replication groups of the server
   * @param firstStart whether the application starts for the first time. Then its workers wait for
   *     each other for up to 30 s; otherwise its tables and leases already exist
   */
  private void everyChangeComesInOrder(int groups, boolean firstStart) throws Exception {
    long seed = Long.getLong("partita.seed", 1);
    try (ServerProcess server =
            ServerProcess.startPooled(
                directory.resolve("data"),
                "--in-memory",
                "--test-controls",
                "--replication-groups",
                Integer.toString(groups));
        RawClient client = new RawClient(server.address())) {
      String streamArn = createTable(client);
      if (!firstStart) {
        leaveLeases(client, server.address(), streamArn);
      }
      startWriters(server.address(), seed);

      KclWorkerProcess first = startWorker(server.address(), streamArn, "first");
      await(first, () -> first.lines("record").size() >= 300);
      replaceShards(server.address(), "roll-shards");
      await(first, () -> !first.lines("ended").isEmpty() && recordsOfYoungShards(first) >= 100);
      replaceShards(server.address(), "split-partitions");
      first.kill();
      int ofTheFirst = first.lines("record").size();
      endLeadership(client);

      KclWorkerProcess second = startWorker(server.address(), streamArn, "second");
      await(second, () -> recordsOfYoungShards(second) >= 300);
      replaceShards(server.address(), "split-partitions");
      await(second, () -> second.lines("ended").size() > second.lines("shard").size() / 2);
      stopWriters();
      Map<String, List<String>> expected = expected();
      await(second, () -> missing(expected, List.of(first, second)).isEmpty());
      assertEquals(0, second.stop(), () -> log("second"));

      assertTrue(ofTheFirst < total(expected), "the first worker saw everything");
      assertInOrder(expected, first, "first, seed " + seed);
      assertInOrder(expected, second, "second, seed " + seed);
    } finally {
      writers.forEach(ChangingItems::stop);
      workers.forEach(KclWorkerProcess::close);
    }
  }

  private static String createTable(RawClient client) {
    ok(
        client.post(
            "CreateTable",
            "{'TableName':'"
                + TABLE
                + "','BillingMode':'PAY_PER_REQUEST',"
                + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],"
                + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],'StreamSpecification':"
                + "{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}}"));
    Json.ObjectOf table =
        (Json.ObjectOf)
            ok(client.post("DescribeTable", "{'TableName':'" + TABLE + "'}"))
                .json()
                .member("Table")
                .orElseThrow();
    return table.text("LatestStreamArn").orElseThrow();
  }

  /**
   * Creates the state of an earlier run: a lease for each shard, from which nothing was read yet.
   */
  private static void leaveLeases(RawClient client, URI server, String streamArn) {
    ok(
        client.post(
            "CreateTable",
            "{'TableName':'"
                + APPLICATION
                + "','BillingMode':'PAY_PER_REQUEST',"
                + "'AttributeDefinitions':[{'AttributeName':'leaseKey','AttributeType':'S'}],"
                + "'KeySchema':[{'AttributeName':'leaseKey','KeyType':'HASH'}]}"));
    try (DynamoDbStreamsClient streams = KclWorker.streams(server)) {
      streams
          .describeStream(request -> request.streamArn(streamArn))
          .streamDescription()
          .shards()
          .forEach(shard ->
              ok(
                  client.post(
                      "PutItem",
                      ("{'TableName':'%s','Item':{'leaseKey':{'S':'%s'},'leaseCounter':{'N':'1'},"
                              + "'ownerSwitchesSinceCheckpoint':{'N':'0'},"
                              + "'checkpoint':{'S':'TRIM_HORIZON'},"
                              + "'checkpointSubSequenceNumber':{'N':'0'},"
                              + "'startingHashKey':{'S':'0'},'endingHashKey':{'S':'1'}}}")
                          .formatted(APPLICATION, shard.shardId()))));
    }
  }

  /**
   * Ends the lock of the leader among the workers, which would otherwise last two minutes after its
   * last update.
   */
  private static void endLeadership(RawClient client) {
    ok(
        client.post(
            "DeleteItem",
            "{'TableName':'" + APPLICATION + "-CoordinatorState','Key':{'key':{'S':'Leader'}}}"));
  }

  /** Gives each shard one child, or two if the partitions are split. */
  private static void replaceShards(URI server, String control)
      throws IOException, InterruptedException {
    HttpRequest roll =
        HttpRequest.newBuilder(server.resolve("/_partita/test-controls/" + control))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"TableName\":\"" + TABLE + "\"}"))
            .build();
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> answer = client.send(roll, HttpResponse.BodyHandlers.ofString());
      assertEquals(200, answer.statusCode(), answer::body);
    }
  }

  private static RawClient.Answer ok(RawClient.Answer answer) {
    assertEquals(200, answer.status(), answer::text);
    return answer;
  }

  private void startWriters(URI server, long seed) {
    for (int i = 0; i < WRITERS; i++) {
      ChangingItems writer = new ChangingItems(server, TABLE, "writer" + i, seed + i);
      writers.add(writer);
      threads.add(Thread.ofPlatform().daemon().name("writer-" + i).start(writer));
    }
  }

  private void stopWriters() throws InterruptedException {
    writers.forEach(ChangingItems::stop);
    for (Thread thread : threads) {
      assertTrue(thread.join(Patience.MAX), "a writer does not end");
    }
  }

  private Map<String, List<String>> expected() {
    Map<String, List<String>> all = new LinkedHashMap<>();
    writers.forEach(writer -> all.putAll(writer.expected()));
    return all;
  }

  private KclWorkerProcess startWorker(URI server, String streamArn, String name) {
    KclWorkerProcess worker =
        KclWorkerProcess.start(server, streamArn, APPLICATION, name, logFile(name));
    workers.add(worker);
    return worker;
  }

  private Path logFile(String worker) {
    return directory.resolve(worker + ".log");
  }

  private String log(String worker) {
    try {
      List<String> lines = Files.readAllLines(logFile(worker));
      return String.join("\n", lines.subList(Math.max(0, lines.size() - 60), lines.size()));
    } catch (IOException e) {
      return e.toString();
    }
  }

  private void await(KclWorkerProcess worker, BooleanSupplier condition)
      throws InterruptedException {
    long deadline = System.nanoTime() + Patience.MAX.toNanos();
    while (!condition.getAsBoolean()) {
      assertTrue(worker.isAlive(), () -> "the worker has ended\n" + log("first") + log("second"));
      assertTrue(
          System.nanoTime() < deadline,
          () ->
              "%d records, %s, %s\n%s\n%s"
                  .formatted(
                      worker.lines("record").size(),
                      worker.lines("shard"),
                      worker.lines("ended"),
                      log("first"),
                      log("second")));
      Thread.sleep(50);
    }
  }

  /**
   * The number of records in shards that were opened after an earlier one had been read to its end.
   */
  private static long recordsOfYoungShards(KclWorkerProcess worker) {
    List<String> ended =
        worker.lines("ended").stream().map(line -> line.split(" ", -1)[1]).toList();
    String last = ended.stream().max(String::compareTo).orElse("~");
    return worker.lines("record").stream()
        .filter(line -> line.split(" ", -1)[1].compareTo(last) > 0)
        .count();
  }

  /** The changes of each item, as the worker printed them. */
  private static Map<String, List<String>> seen(KclWorkerProcess worker) {
    Map<String, List<String>> seen = new HashMap<>();
    for (String line : worker.lines("record")) {
      String[] words = line.split(" ", 4);
      seen.computeIfAbsent(words[2], none -> new ArrayList<>()).add(words[3]);
    }
    return seen;
  }

  private static Set<String> missing(
      Map<String, List<String>> expected, List<KclWorkerProcess> workers) {
    Set<String> missing = new TreeSet<>();
    expected.forEach(
        (item, changes) -> changes.forEach(change -> missing.add(item + " " + change)));
    for (KclWorkerProcess worker : workers) {
      seen(worker)
          .forEach(
              (item, changes) -> changes.forEach(change -> missing.remove(item + " " + change)));
    }
    return missing;
  }

  private static int total(Map<String, List<String>> expected) {
    return expected.values().stream().mapToInt(List::size).sum();
  }

  /**
   * Checks that a worker saw the changes of an item without gaps and repetitions. There is one
   * exception: a worker that was late to renew its lease, as on a busy machine, starts its shard
   * again at its last checkpoint. It may then see changes again but must not skip any.
   */
  private static void assertInOrder(
      Map<String, List<String>> expected, KclWorkerProcess worker, String name) {
    Map<String, Integer> starts = new HashMap<>();
    Map<String, Integer> last = new HashMap<>();
    for (String line : worker.lines()) {
      String[] words = line.split(" ", 4);
      switch (words[0]) {
        case "shard" -> starts.merge(words[1], 1, Integer::sum);
        case "record" -> {
          int place = expected.getOrDefault(words[2], List.of()).indexOf(words[3]);
          Integer before = last.put(words[2], place);
          boolean isNext = before == null || place == before + 1;
          boolean isAgain =
              before != null && place <= before && starts.getOrDefault(words[1], 0) > 1;
          assertTrue(
              place >= 0 && (isNext || isAgain),
              () -> "%s, as seen by the %s, after change %s".formatted(line, name, before));
        }
        default -> {}
      }
    }
    assertFalse(last.isEmpty(), name + " saw nothing");
  }
}
