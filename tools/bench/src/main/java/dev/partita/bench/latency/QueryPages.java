package dev.partita.bench.latency;

import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.harness.Pages;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;

/** Query of whole item collections, in a closed loop. */
final class QueryPages {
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
    server.create(Pages.TABLE.table());
    SplittableRandom random = server.random();
    Work puts =
        new BatchWrites(
            Pages.TABLE, Pages.TABLE.count(), item -> BatchWrites.put(Pages.item(item, random)));
    server.finish(puts, Server.CONNECTIONS, Optional.empty());
  }

  private static BenchmarkReport measure(Server server, Duration duration)
      throws IOException, InterruptedException {
    return server.saturated(Pages.queries(server.random()), Server.CONNECTIONS, duration);
  }

  private static BenchmarkReport measureUncached(Server server, Duration duration)
      throws IOException, InterruptedException {
    return server.saturated(Pages.uncachedQueries(server.random()), Server.CONNECTIONS, duration);
  }
}
