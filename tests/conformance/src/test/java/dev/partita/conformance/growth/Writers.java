package dev.partita.conformance.growth;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.conformance.Patience;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Clients that write the keys of a table in turn, through all nodes. Each write of a key raises its
 * number {@code n} by one, and is retried until it succeeds.
 */
public final class Writers implements AutoCloseable {
  private static final int PADDING_BYTES = 180;

  private final Operator operator;
  private final String table;
  private final String padding;
  private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
  private final AtomicLong writes = new AtomicLong();
  private final AtomicLong failures = new AtomicLong();
  private final AtomicLong longestNanos = new AtomicLong();
  private final List<CompletableFuture<Void>> clients;
  private volatile long intervalNanos;
  private volatile boolean isHot;
  private volatile boolean isStopped;

  /** Starts {@code count} clients, which share {@code keys} keys and a rate. */
  public Writers(Operator operator, String table, int count, int keys, int perSecond) {
    this(operator, table, count, keys, perSecond, PADDING_BYTES);
  }

  /** The same with items of about {@code bytes}. */
  Writers(Operator operator, String table, int count, int keys, int perSecond, int bytes) {
    this(operator, table, count, keys, perSecond, "x".repeat(bytes));
  }

  /** The same with this text in each item. */
  Writers(Operator operator, String table, int count, int keys, int perSecond, String padding) {
    this.padding = padding;
    this.operator = operator;
    this.table = table;
    this.intervalNanos = 1_000_000_000L * count / perSecond;
    this.clients =
        IntStream.range(0, count)
            .mapToObj(client ->
                CompletableFuture.runAsync(
                    () -> run(client, count, keys), Thread::startVirtualThread))
            .toList();
  }

  /** Changes the rate that the clients do not exceed. */
  void limit(int perSecond) {
    intervalNanos = 1_000_000_000L * clients.size() / perSecond;
  }

  /** Whether all writes go to one key, whose number is not checked. */
  void setHot(boolean hot) {
    isHot = hot;
  }

  private void run(int client, int count, int keys) {
    long due = System.nanoTime() + intervalNanos * client / count;
    for (long step = 0; !isStopped; step++) {
      LockSupport.parkNanos(due - System.nanoTime());
      due = Math.max(due + intervalNanos, System.nanoTime());
      if (isHot) {
        put("hot", step * count + client);
      } else {
        String key = "key" + (client + count * (step % (keys / count)));
        long number = acknowledged.getOrDefault(key, 0L) + 1;
        put(key, number);
        acknowledged.put(key, number);
      }
    }
  }

  private void put(String key, long number) {
    String body =
        "{'TableName':'%s','Item':{'p':{'S':'%s'},'n':{'N':'%d'},'v':{'S':'%s'}}}"
            .formatted(table, key, number, padding);
    long start = System.nanoTime();
    Operator.succeed(() -> {
      Operator.Response response = operator.callOnce(operator.anyNode(), "PutItem", body);
      if (response.status() != 200 && failures.getAndIncrement() < 5) {
        System.out.println("a write to " + table + " failed: " + response);
      }
      return response;
    });
    longestNanos.accumulateAndGet(System.nanoTime() - start, Math::max);
    writes.incrementAndGet();
  }

  /** How many writes have succeeded. */
  public long writes() {
    return writes.get();
  }

  /** How many attempts have failed. */
  public long failures() {
    return failures.get();
  }

  /** The longest time that a write took, with its retries. */
  public Duration longest() {
    return Duration.ofNanos(longestNanos.get());
  }

  /** Waits until {@code count} more writes have succeeded. */
  public void awaitMore(long count) {
    long end = writes() + count;
    Patience.await(
        count + " more writes",
        () -> {
          clients.stream().filter(CompletableFuture::isDone).forEach(CompletableFuture::join);
          return writes() >= end;
        });
  }

  /** Stops the clients, checks that the table has each key's last write, and returns those. */
  public Map<String, Long> verify() {
    isStopped = true;
    clients.forEach(CompletableFuture::join);
    Map<String, Long> stored = new TreeMap<>();
    String start = "";
    do {
      JsonNode page =
          operator.call("Scan", "{'TableName':'" + table + "','ConsistentRead':true" + start + "}");
      for (JsonNode item : page.required("Items")) {
        String key = item.at("/p/S").asText();
        if (key.startsWith("key")) {
          assertEquals(null, stored.put(key, item.at("/n/N").asLong()), key + " is scanned twice");
        }
      }
      start =
          page.has("LastEvaluatedKey")
              ? ",'ExclusiveStartKey':" + page.get("LastEvaluatedKey")
              : "";
    } while (!start.isEmpty());
    assertEquals(acknowledged.size(), stored.size(), "the number of keys");
    stored.forEach((key, number) -> assertEquals(acknowledged.get(key), number, key));
    return stored;
  }

  @Override
  public String toString() {
    return "%d writes, %d failed attempts, longest write %d ms"
        .formatted(writes(), failures(), longest().toMillis());
  }

  @Override
  public void close() {
    isStopped = true;
  }
}
