package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.testing.comparison.HttpEndpoint;
import dev.partita.testing.history.append.Anomaly;
import dev.partita.testing.history.append.ListAppendChecker;
import dev.partita.testing.history.append.ListAppendChecker.Promise;
import dev.partita.testing.history.append.ListAppendWorkload;
import dev.partita.testing.history.append.ListTransaction;
import dev.partita.testing.history.append.ListTransaction.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Transactions that append to lists and read them. They behave as if one came after the other, each
 * at a moment between its request and its response, even if the server is killed. {@code
 * -Dpartita.rounds=...} repeats the test with other seeds.
 */
@ExtendWith(SharedServer.class)
@Tag("slow")
class ListAppendTest {
  private static final int CLIENTS = 8;
  private static final int OPERATIONS_PER_CLIENT = 200;
  private static final int KILLS = 3;
  private static final int TABLES = 3;
  private static final int LISTS_AT_ONCE = 6;
  private static final Duration DEADLINE = Patience.MAX.multipliedBy(2);

  private final long firstSeed = Seeds.next("ListAppendTest");

  private static void createTables(ListAppendWorkload workload) {
    workload.createTables().forEach(reply -> assertTrue(reply.succeeded(), reply::toString));
  }

  private static void assertRight(List<ListTransaction> history, long seed) {
    List<Anomaly> anomalies = new ListAppendChecker(Promise.STRICTLY_SERIALIZABLE).check(history);
    assertEquals(List.of(), anomalies.subList(0, Math.min(5, anomalies.size())), "seed " + seed);
    long committed = history.stream().filter(one -> one.result() == Result.COMMITTED).count();
    assertTrue(
        committed > CLIENTS * OPERATIONS_PER_CLIENT / 3,
        committed + " transactions were done, seed " + seed);
  }

  @Test
  void ofOneServer(Server server) {
    for (long seed : Seeds.rounds(firstSeed)) {
      ofOneServer(server, seed);
    }
  }

  private static void ofOneServer(Server server, long seed) {
    HttpEndpoint endpoint = new HttpEndpoint(server.address(), "key", "secret");
    ListAppendWorkload workload =
        new ListAppendWorkload(endpoint.once(), "lists-" + seed, TABLES, LISTS_AT_ONCE);
    createTables(workload);
    List<ListTransaction> history = workload.run(CLIENTS, OPERATIONS_PER_CLIENT, seed, DEADLINE);
    assertRight(history, seed);
    assertTrue(
        history.stream().noneMatch(one -> one.result() == Result.UNKNOWN),
        "an answer was lost, seed " + seed);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void acrossKills(int replicationGroups, @TempDir Path directory) throws Exception {
    for (long seed : Seeds.rounds(firstSeed)) {
      acrossKills(replicationGroups, directory.resolve("data" + seed), seed);
    }
  }

  private static void acrossKills(int replicationGroups, Path data, long seed) throws Exception {
    String groups = Integer.toString(replicationGroups);
    try (MortalServer server = MortalServer.start(data, "--replication-groups", groups)) {
      ListAppendWorkload workload = new ListAppendWorkload(server, "lists", TABLES, LISTS_AT_ONCE);
      createTables(workload);
      CompletableFuture<List<ListTransaction>> history =
          CompletableFuture.supplyAsync(
              () -> workload.run(CLIENTS, OPERATIONS_PER_CLIENT, seed, DEADLINE));
      int kills = server.killDuring(history, KILLS, new Random(seed));
      assertRight(history.get(DEADLINE.toSeconds(), TimeUnit.SECONDS), seed);
      assertTrue(kills > 0, "the clients were done before the first kill, seed " + seed);
      assertTrue(server.lostAnswers() > 0, "no request was under way at a kill, seed " + seed);
    }
  }
}
