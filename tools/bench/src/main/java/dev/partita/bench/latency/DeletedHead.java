package dev.partita.bench.latency;

import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.Call;
import dev.partita.bench.CheckedCalls;
import dev.partita.bench.Operation;
import dev.partita.bench.harness.Items;
import java.io.IOException;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Query of the first item of a queue behind many deleted ones, against a new collection. */
final class DeletedHead {
  /** The items that a queue always has. */
  static final int BACKLOG = 1_000;

  private static final Items TABLE = new Items("queues", Items.KEYS_MAX, Items.USUAL_BYTES);
  private static final int NEW_QUEUE = 0;

  /** Low enough for a server that needs 40 ms for each. */
  private static final double QUERY_RATE = 20;

  private static final double WARM_UP_RATE = 2_000;
  private static final double CHURN_BATCH_RATE = 100;

  private final Rounds rounds;
  private final long deletes;

  DeletedHead(Rounds rounds) {
    this.rounds = rounds;
    this.deletes = rounds.settings().queue().deletes();
  }

  void run() throws IOException, InterruptedException {
    rounds.once(
        LatencyRow.QUEUE,
        (server, sheet) -> {
          sheet.say("warming up");
          server.create(TABLE.table());
          append(server, NEW_QUEUE, BACKLOG);
          server.paced(heads(NEW_QUEUE), WARM_UP_RATE, Server.CONNECTIONS, rounds.warmUp(1));
        });
    for (int round = 1; round <= rounds.settings().timing().rounds(); round++) {
      int queue = round;
      rounds.once(LatencyRow.QUEUE, (server, sheet) -> measure(server, sheet, queue));
    }
  }

  private void measure(Server server, Sheet sheet, int queue)
      throws IOException, InterruptedException {
    sheet.say("writing and deleting " + deletes + " items");
    append(server, queue, deletes + BACKLOG);
    Work deleting = new BatchWrites(TABLE, deletes, position -> delete(queue, position));
    server.finish(deleting, Server.CONNECTIONS, Optional.empty());
    Thread.sleep(rounds.settings().queue().pause());
    compare(server, sheet, queue, "");
    Work churn = churn(queue, deletes, server.random());
    // One connection keeps the order of the queue.
    Background churning = Background.of(server, churn, 1, Optional.of(CHURN_BATCH_RATE));
    compare(server, sheet, queue, "churning: ");
    Background.Outcome outcome = churning.end();
    outcome.problem().ifPresent(sheet::problem);
    sheet.add("churning: deletes/s", 0, outcome.itemsPerSecond() / 2);
  }

  /** Measures one collection after the other, so that slow queries do not delay the reference. */
  private void compare(Server server, Sheet sheet, int queue, String prefix)
      throws IOException, InterruptedException {
    long start = server.clock.monotonicNanos();
    server.call("Query", query(queue).body());
    long first = server.clock.monotonicNanos() - start;
    BenchmarkReport.Latency worn = sheet.latency(queries(server, queue));
    BenchmarkReport.Latency fresh = sheet.latency(queries(server, NEW_QUEUE));
    sheet.ratio(prefix + "p50 against new", (double) worn.p50(), (double) fresh.p50());
    sheet.ratio(prefix + "p99 against new", (double) worn.p99(), (double) fresh.p99());
    sheet.millis(prefix + "first query", first);
    sheet.millis(prefix + "p50", worn.p50());
    sheet.millis(prefix + "p50 new", fresh.p50());
  }

  private BenchmarkReport queries(Server server, int queue)
      throws IOException, InterruptedException {
    return server.paced(heads(queue), QUERY_RATE, Server.CONNECTIONS, rounds.duration());
  }

  private static void append(Server server, int queue, long count)
      throws IOException, InterruptedException {
    SplittableRandom random = server.random();
    Work puts = new BatchWrites(TABLE, count, position -> put(queue, position, random));
    server.finish(puts, Server.CONNECTIONS, Optional.empty());
  }

  /** Alternately appends an item and deletes the first one, which is at {@code head}. */
  static BatchWrites churn(int queue, long head, SplittableRandom random) {
    return new BatchWrites(
        TABLE,
        BatchWrites.ENDLESS,
        write ->
            write % 2 == 0
                ? put(queue, head + BACKLOG + write / 2, random)
                : delete(queue, head + write / 2));
  }

  private static String put(int queue, long position, SplittableRandom random) {
    return BatchWrites.put(TABLE.item(key(queue, position), random));
  }

  private static String delete(int queue, long position) {
    return "{\"DeleteRequest\":{\"Key\":{" + key(queue, position) + "}}}";
  }

  private static String key(int queue, long position) {
    return "\"pk\":" + name(queue) + ",\"sk\":{\"S\":\"" + (100_000_000 + position) + "\"}";
  }

  private static String name(int queue) {
    return "{\"S\":\"" + (100 + queue) + "\"}";
  }

  private static Call query(int queue) {
    return Call.of(
        Operation.QUERY,
        "Query",
        TABLE.head()
            + "\"Limit\":1,\"KeyConditionExpression\":\"pk = :queue\","
            + "\"ExpressionAttributeValues\":{\":queue\":"
            + name(queue)
            + "}}");
  }

  static CheckedCalls heads(int queue) {
    return new CheckedCalls() {
      @Override
      public Call next() {
        return query(queue);
      }

      @Override
      public @Nullable String check(Call call, String tail) {
        return tail.contains("\"Count\":1,") ? null : "missing item";
      }
    };
  }
}
