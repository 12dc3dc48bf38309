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
          var _ = measure(server, rounds.warmUp(1));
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

  /** A short page, which would be faster, is an error. */
  static CheckedCalls queries(SplittableRandom random) {
    return new CheckedCalls() {
      @Override
      public Call next() {
        return Call.of(
            Operation.QUERY,
            "Query",
            TABLE.head()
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
