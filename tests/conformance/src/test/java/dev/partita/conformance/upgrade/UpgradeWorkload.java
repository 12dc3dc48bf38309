package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Writes through all nodes in turn: transactions that add 1 to every account, and new items. Each
 * request is retried until it succeeds, so the final state is known exactly.
 */
final class UpgradeWorkload implements AutoCloseable {
  private static final int ROUNDS_PER_STEP = 9;

  /** Leaves processor time for the node that is starting. */
  private static final Duration PAUSE = Duration.ofMillis(50);

  private final Deployment nodes;
  private final AtomicInteger rounds = new AtomicInteger();
  private final AtomicInteger attempts = new AtomicInteger();
  private final CompletableFuture<Void> writer;
  private volatile boolean stopped;

  UpgradeWorkload(Deployment nodes) {
    this.nodes = nodes;
    SampleData data = new SampleData(nodes.client(0));
    data.createTable("balances");
    data.createTable("events");
    writer = CompletableFuture.runAsync(this::write, Thread::startVirtualThread);
  }

  private void write() {
    while (!stopped) {
      int round = rounds.get() + 1;
      send("TransactWriteItems", SampleData.depositRequest("balances", round));
      send("PutItem", SampleData.longItemRequest("events", round));
      rounds.set(round);
      LockSupport.parkNanos(PAUSE.toNanos());
    }
  }

  private void send(String operation, String body) {
    Patience.await(
        operation + " succeeds",
        () -> {
          int node = attempts.getAndIncrement() % nodes.size();
          if (!nodes.node(node).isAlive()) {
            return false;
          }
          try {
            HttpResponse<String> response =
                nodes.client(node).invoke(JsonClient.DYNAMODB + operation, body);
            assertTrue(
                response.statusCode() == 200 || JsonClient.isRetryable(response), response.body());
            return response.statusCode() == 200;
          } catch (UncheckedIOException stopping) {
            return false;
          }
        });
  }

  /** Waits for more acknowledged writes; throws if the writer has failed. */
  void awaitProgress() {
    int target = rounds.get() + ROUNDS_PER_STEP;
    Patience.await("writes continue", () -> rounds.get() >= target || writer.isDone());
    writer.getNow(null);
  }

  /** Stops, and checks that every write is in its table and its stream exactly once. */
  void verify() {
    stopped = true;
    writer.join();
    int count = rounds.get();
    List<Integer> numbers = IntStream.rangeClosed(1, count).boxed().toList();
    List<Integer> balances =
        numbers.stream()
            .flatMap(number -> Collections.nCopies(SampleData.ACCOUNT_COUNT, number).stream())
            .toList();
    for (int node = 0; node < nodes.size(); node++) {
      DatabaseDump dump = new DatabaseDump(nodes.client(node));
      assertEquals(
          Collections.nCopies(SampleData.ACCOUNT_COUNT, count), numbers(dump.items("balances")));
      assertEquals(balances, numbers(dump.streams("balances")));
      assertEquals(numbers, numbers(dump.items("events")));
      assertEquals(numbers, numbers(dump.streams("events")));
    }
    System.out.printf("%d writes in %d attempts%n", 2 * count, attempts.get());
  }

  private static List<Integer> numbers(JsonNode tree) {
    return tree.findValuesAsText("N").stream().map(Integer::valueOf).sorted().toList();
  }

  @Override
  public void close() {
    stopped = true;
  }
}
