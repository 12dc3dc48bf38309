package dev.partita.conformance.nemesis;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import dev.partita.conformance.ServerCluster;
import dev.partita.testing.reference.Json;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes items with a time to live. None may vanish early, and expired ones must vanish. */
final class ExpiringItems implements AutoCloseable {
  private static final String TABLE = "'TableName':'expiring'";
  private static final Duration REQUEST_MAX = Duration.ofSeconds(10);

  /** In seconds: every larger step of a clock passes the expiry of some items. */
  private static final List<Long> LIFETIMES = List.of(2L, 20L, 240L, 5L, 60L, 86_400L);

  private final Control control;
  private final ClockHistory clocks;
  private final int nodes;

  /** The expiry second of each acknowledged item that was not yet found deleted, by key. */
  private final Map<String, Long> expiries = new HashMap<>();

  private final FutureTask<Void> client = new FutureTask<>(this::run);
  private volatile boolean isStopped;
  private int deleted;

  ExpiringItems(ServerCluster cluster, ClockHistory clocks) {
    this.control = new Control(cluster);
    this.clocks = clocks;
    this.nodes = cluster.nodes().size();
    control.createTable("expiring", "");
    Patience.await(
        "time to live is enabled",
        () -> {
          call(
              "UpdateTimeToLive",
              ",'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'t'}");
          return String.valueOf(call("DescribeTimeToLive", "")).contains("ENABLED");
        });
    Patience.await("a first item", () -> put(0));
    Thread.ofPlatform().daemon().name("expiring-items").start(client);
  }

  /** Returns the body of a successful response, or null. */
  private @Nullable String call(String operation, String members) {
    HttpResponse<String> response =
        control.call(
            ThreadLocalRandom.current().nextInt(nodes),
            operation,
            "{" + TABLE + members + "}",
            REQUEST_MAX);
    return response != null && response.statusCode() == 200 ? response.body() : null;
  }

  private Void run() throws InterruptedException {
    for (int number = 1; !isStopped; number++) {
      put(number);
      compare();
      Thread.sleep(1_000);
    }
    return null;
  }

  private boolean put(int number) {
    String key = "item" + System.nanoTime();
    long expiry = Instant.now().getEpochSecond() + LIFETIMES.get(number % LIFETIMES.size());
    if (call("PutItem", ",'Item':{'p':{'S':'%s'},'t':{'N':'%d'}}".formatted(key, expiry)) == null) {
      return false;
    }
    expiries.put(key, expiry);
    return true;
  }

  /** Returns false if the table could not be read. */
  private boolean compare() {
    Set<String> missing = new HashSet<>(expiries.keySet());
    String start = "";
    do {
      String page = call("Scan", ",'ConsistentRead':true" + start);
      if (page == null) {
        return false;
      }
      missing.removeIf(page::contains);
      start =
          ((Json.ObjectOf) Json.parse(page))
              .member("LastEvaluatedKey")
              .map(key -> ",'ExclusiveStartKey':" + key.print())
              .orElse("");
    } while (!start.isEmpty());
    for (String key : missing) {
      long early = expiries.remove(key) * 1_000 - System.currentTimeMillis();
      assertTrue(early <= clocks.earlyExpiry(), key + " was deleted " + early + " ms early");
      deleted++;
    }
    return true;
  }

  boolean hasFailed() {
    return client.state() == Future.State.FAILED;
  }

  /** Stops writing, waits until the expired items are deleted, and returns a summary. */
  String judge() throws Exception {
    stop();
    client.get(Patience.MAX.toSeconds(), TimeUnit.SECONDS);
    long now = Instant.now().getEpochSecond();
    Liveness.await(() ->
        compare() && expiries.values().stream().allMatch(expiry -> expiry >= now)
            ? null
            : "items that expired before " + now + " remain: " + expiries);
    return "time to live: %d items deleted, %d kept".formatted(deleted, expiries.size());
  }

  void stop() {
    isStopped = true;
  }

  @Override
  public void close() {
    stop();
  }
}
