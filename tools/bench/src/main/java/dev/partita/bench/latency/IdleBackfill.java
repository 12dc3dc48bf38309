package dev.partita.bench.latency;

import dev.partita.bench.harness.Items;
import java.io.IOException;
import java.util.Optional;

/** The backfill of large items on an idle cluster, against writing those items. */
final class IdleBackfill {
  private static final int ITEM_BYTES = 300_000;
  private static final int CONNECTIONS = 8;

  private final Rounds rounds;
  private final Items items;

  IdleBackfill(Rounds rounds) {
    this.rounds = rounds;
    long bytes = rounds.settings().busyItems() * rounds.settings().busyItemBytes();
    this.items = new Items("large", Math.ceilDiv(bytes, ITEM_BYTES), ITEM_BYTES);
  }

  void run() throws IOException, InterruptedException {
    rounds.once(
        LatencyRow.CLUSTER_BACKFILL,
        (server, sheet) -> {
          sheet.say("warming up");
          server.create(items.table());
          server.saturated(items.puts(server.random()), CONNECTIONS, rounds.warmUp(1));
        });
    rounds.repeat(LatencyRow.CLUSTER_BACKFILL, this::measure);
  }

  private void measure(Server server, Sheet sheet) throws IOException, InterruptedException {
    long start = server.clock.monotonicNanos();
    server.finish(BatchWrites.fill(items, server.random()), CONNECTIONS, Optional.empty());
    double writeRate = items.count() * 1e9 / (server.clock.monotonicNanos() - start);
    rounds.rest(sheet);
    StoreWatch watch = new StoreWatch(server);
    Background.Outcome backfill =
        new RepeatedJobs(server, items, RepeatedJobs.Kind.BACKFILL).start().end();
    backfill.problem().ifPresent(sheet::problem);
    sheet.ratio("backfill against writes", backfill.itemsPerSecond(), writeRate);
    sheet.add("backfill, MB/s", 1, backfill.itemsPerSecond() * ITEM_BYTES / 1e6);
    sheet.add("writes, MB/s", 1, writeRate * ITEM_BYTES / 1e6);
    sheet.add("stalls of one node, s", 1, watch.end().stallSeconds());
  }
}
