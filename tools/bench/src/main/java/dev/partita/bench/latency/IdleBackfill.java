package dev.partita.bench.latency;

import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.harness.Items;
import java.io.IOException;
import java.util.Optional;

/** The backfill of large items on an idle or nearly idle cluster, against writing those items. */
final class IdleBackfill {
  private static final int ITEM_BYTES = 300_000;
  private static final int CONNECTIONS = 8;
  private static final double PUTS_PER_SECOND = 20;
  private static final Items SMALL = new Items("small", 1_000, Items.USUAL_BYTES);

  private final Rounds rounds;
  private final LatencyRow row;
  private final Items items;

  IdleBackfill(Rounds rounds, LatencyRow row) {
    this.row = row;
    this.rounds = rounds;
    long bytes = rounds.settings().busyItems() * rounds.settings().busyItemBytes();
    this.items = new Items("large", Math.ceilDiv(bytes, ITEM_BYTES), ITEM_BYTES);
  }

  void run() throws IOException, InterruptedException {
    rounds.once(
        row,
        (server, sheet) -> {
          sheet.say("warming up");
          server.create(items.table());
          if (row == LatencyRow.CLUSTER_BACKFILL_PUTS) {
            server.create(SMALL.table());
          }
          server.saturated(items.puts(server.random()), CONNECTIONS, rounds.warmUp(1));
        });
    rounds.repeat(row, this::measure);
  }

  private void measure(Server server, Sheet sheet) throws IOException, InterruptedException {
    long start = server.clock.monotonicNanos();
    server.finish(BatchWrites.fill(items, server.random()), CONNECTIONS, Optional.empty());
    double writeRate = items.count() * 1e9 / (server.clock.monotonicNanos() - start);
    rounds.rest(sheet);
    StoreWatch watch = new StoreWatch(server);
    RepeatedJobs job = new RepeatedJobs(server, items, RepeatedJobs.Kind.BACKFILL);
    if (row == LatencyRow.CLUSTER_BACKFILL_PUTS) {
      BenchmarkReport puts =
          server.pacedUntil(SMALL.puts(server.random()), PUTS_PER_SECOND, job::start, job::stop);
      sheet.millis("put, p99", sheet.latency(puts).p99());
    }
    Background.Outcome backfill = job.start().end();
    backfill.problem().ifPresent(sheet::problem);
    sheet.ratio("backfill against writes", backfill.itemsPerSecond(), writeRate);
    sheet.add("backfill, MB/s", 1, backfill.itemsPerSecond() * ITEM_BYTES / 1e6);
    sheet.add("writes, MB/s", 1, writeRate * ITEM_BYTES / 1e6);
    sheet.add("stalls of one node, s", 1, watch.end().stallSeconds());
  }
}
