package dev.partita.bench.latency;

import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.Call;
import dev.partita.bench.CheckedCalls;
import dev.partita.bench.Operation;
import dev.partita.bench.harness.Items;
import dev.partita.bench.ycsb.UniformRecords;
import dev.partita.bench.ycsb.YcsbWorkload;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The latency of YCSB's workloads A and B from a tenth of the capacity to all of it. */
final class Sweep {
  static final List<YcsbWorkload> WORKLOADS = List.of(YcsbWorkload.A, YcsbWorkload.B);
  static final List<Integer> PERCENTS = List.of(10, 25, 50, 75, 90, 100);
  static final List<Operation> OPERATIONS = List.of(Operation.GET, Operation.UPDATE);

  private static final int OPEN_LOOP_CONNECTIONS = 256;

  private final Rounds rounds;
  private final Items items;
  private final UniformRecords records;

  Sweep(Rounds rounds) {
    this.rounds = rounds;
    this.items = new Items("ycsb", rounds.settings().sizes().keys(), UniformRecords.BYTES);
    this.records = new UniformRecords(items.table(), items.count());
  }

  static String capacity(YcsbWorkload workload) {
    return workload + ": capacity, requests/s";
  }

  static String latency(YcsbWorkload workload, int percent, Operation operation, int percentile) {
    return workload + " at " + percent + " %: " + operation.apiName() + " p" + percentile + ", ms";
  }

  void run() throws IOException, InterruptedException {
    rounds.once(LatencyRow.SWEEP, this::prepare);
    for (int round = 0; round < rounds.settings().timing().rounds(); round++) {
      for (YcsbWorkload workload : WORKLOADS) {
        rounds.once(LatencyRow.SWEEP, (server, sheet) -> measure(server, sheet, workload));
      }
    }
  }

  private void prepare(Server server, Sheet sheet) throws IOException, InterruptedException {
    sheet.say("filling the table and warming up");
    server.create(items.table());
    SplittableRandom random = server.random();
    Work puts =
        new BatchWrites(items, items.count(), key -> BatchWrites.put(records.item(key, random)));
    server.finish(puts, Server.CONNECTIONS, Optional.empty());
    server.requireCount(items.table(), items.count());
    for (YcsbWorkload workload : WORKLOADS) {
      server.saturated(calls(server, workload), Server.CONNECTIONS, rounds.warmUp(2));
    }
  }

  private void measure(Server server, Sheet sheet, YcsbWorkload workload)
      throws IOException, InterruptedException {
    BenchmarkReport closed =
        server.saturated(calls(server, workload), Server.CONNECTIONS, rounds.duration());
    sheet.requireSuccess(closed);
    sheet.add(capacity(workload), 0, closed.throughput());
    for (int percent : PERCENTS) {
      rounds.rest(sheet);
      double rate = Math.max(1, closed.throughput() * percent / 100);
      BenchmarkReport report =
          server.paced(calls(server, workload), rate, OPEN_LOOP_CONNECTIONS, rounds.duration());
      // At its capacity a server may shed load, which the rate shows.
      if (percent < 100 || !report.errors().keySet().stream().allMatch(Work::isRefusal)) {
        sheet.requireSuccess(report);
      }
      sheet.add(workload + " at " + percent + " %: served, %", 1, 100 * report.throughput() / rate);
      for (Operation operation : OPERATIONS) {
        BenchmarkReport.Latency latency = report.latencyByOperation().get(operation);
        double p50 = latency == null ? Double.NaN : latency.p50() / 1e6;
        double p99 = latency == null ? Double.NaN : latency.p99() / 1e6;
        sheet.add(latency(workload, percent, operation, 50), 2, p50);
        sheet.add(latency(workload, percent, operation, 99), 2, p99);
      }
    }
  }

  private CheckedCalls calls(Server server, YcsbWorkload workload) {
    SplittableRandom random = server.random();
    return new CheckedCalls() {
      @Override
      public Call next() {
        return records.next(workload, random);
      }

      @Override
      public @Nullable String check(Call call, String tail) {
        return call.countedAs() == Operation.GET && tail.equals("{}") ? "missing item" : null;
      }
    };
  }
}
