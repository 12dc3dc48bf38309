package dev.partita.bench.latency;

import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.Call;
import dev.partita.bench.CheckedCalls;
import dev.partita.bench.Operation;
import dev.partita.bench.harness.Items;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Query of whole item collections, in a closed loop. */
final class QueryPages {
  private static final int PAGE_ITEMS = 20;
  private static final int COLLECTIONS = 5_000;
  private static final Items TABLE =
      new Items("collections", (long) COLLECTIONS * PAGE_ITEMS, Items.USUAL_BYTES);

  private QueryPages() {}

  static void run(Rounds rounds) throws IOException, InterruptedException {
    rounds.once(
        LatencyRow.QUERY,
        (server, sheet) -> {
          sheet.say("filling the table");
          fill(server);
          sheet.say("warming up");
          var _ = measureUncached(server, rounds.warmUp(2));
          var _ = measure(server, rounds.warmUp(2));
        });
    rounds.repeat(
        LatencyRow.QUERY,
        (server, sheet) -> {
          Duration cpu = server.use.cpuTime();
          long start = server.clock.monotonicNanos();
          BenchmarkReport report = measure(server, rounds.duration());
          double processors =
              (double) server.use.cpuTime().minus(cpu).toNanos()
                  / (server.clock.monotonicNanos() - start);
          sheet.add("queries/s", 0, report.throughput());
          sheet.add("server CPU per query, us", 0, processors * 1e6 / report.throughput());
          sheet.millis("p99", sheet.latency(report).p99());
          BenchmarkReport uncached = measureUncached(server, rounds.duration());
          sheet.requireSuccess(uncached);
          sheet.add("uncached queries/s", 0, uncached.throughput());
        });
  }

  private static void fill(Server server) throws IOException, InterruptedException {
    server.create(TABLE.table());
    SplittableRandom random = server.random();
    Work puts =
        new BatchWrites(TABLE, TABLE.count(), i -> BatchWrites.put(TABLE.item(key(i), random)));
    server.finish(puts, Server.CONNECTIONS, Optional.empty());
  }

  /** Collections grow in turns, so that their items are not adjacent in memory. */
  private static String key(long item) {
    char sortKey = (char) ('a' + item / COLLECTIONS);
    return "\"pk\":" + collection(item % COLLECTIONS) + ",\"sk\":{\"S\":\"" + sortKey + "\"}";
  }

  private static String collection(long number) {
    return "{\"S\":\"" + Items.partitionKey(number) + "\"}";
  }

  private static BenchmarkReport measure(Server server, Duration duration)
      throws IOException, InterruptedException {
    return server.saturated(queries(server.random()), Server.CONNECTIONS, duration);
  }

  /** The limit is part of a page's cache key, so a random one always misses. */
  private static BenchmarkReport measureUncached(Server server, Duration duration)
      throws IOException, InterruptedException {
    SplittableRandom random = server.random();
    Supplier<String> limit =
        () -> "\"Limit\":" + random.nextInt(PAGE_ITEMS + 1, Integer.MAX_VALUE) + ",";
    return server.saturated(queries(random, limit), Server.CONNECTIONS, duration);
  }

  static CheckedCalls queries(SplittableRandom random) {
    return queries(random, () -> "");
  }

  /** A short page, which would be faster, is an error. */
  private static CheckedCalls queries(SplittableRandom random, Supplier<String> members) {
    return new CheckedCalls() {
      @Override
      public Call next() {
        return Call.of(
            Operation.QUERY,
            "Query",
            TABLE.head()
                + members.get()
                + "\"KeyConditionExpression\":\"pk = :pk\",\"ExpressionAttributeValues\":{\":pk\":"
                + collection(random.nextInt(COLLECTIONS))
                + "}}");
      }

      @Override
      public @Nullable String check(Call call, String tail) {
        return tail.contains("\"ScannedCount\":" + PAGE_ITEMS + "}") ? null : "missing item";
      }
    };
  }
}
