package dev.partita.bench.latency;

import static dev.partita.bench.harness.ReportTables.number;

import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.harness.Items;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Overwrites at a fixed rate for a long time, to see whether compaction and memory level off. */
final class Soak {
  static final int INTERVALS = 15;

  private static final double MEBIBYTE = 1 << 20;
  private static final double RATE_SHARE_MIN = 0.95;

  private final Rounds rounds;
  private final Items items;

  /** One part of the time. */
  record Interval(double itemsPerSecond, long p999Nanos, StoreWatch.Summary store) {}

  Soak(Rounds rounds, Items items) {
    this.rounds = rounds;
    this.items = items;
  }

  void measure(Server server, Sheet sheet) throws IOException, InterruptedException {
    LatencySettings.Large settings = rounds.settings().large();
    Duration each = settings.soak().dividedBy(INTERVALS);
    int batchSize = BatchWrites.batchSize(items);
    double rate = settings.soakRate() / batchSize;
    double writtenBefore = server.use.diskBytesWritten();
    double batches = 0;
    List<Interval> intervals = new ArrayList<>();
    while (intervals.size() < INTERVALS) {
      StoreWatch watch = new StoreWatch(server);
      BenchmarkReport report =
          server.paced(BatchWrites.offer(items, server.random()), rate, Server.CONNECTIONS, each);
      Interval interval =
          new Interval(report.throughput() * batchSize, sheet.latency(report).p999(), watch.end());
      intervals.add(interval);
      batches += report.throughput() * each.plus(report.settings().pace().warmUp()).toNanos() / 1e9;
      sheet.point(point(sheet, each.multipliedBy(intervals.size()), interval));
    }
    summarize(sheet, intervals, settings.soakRate());
    double written = server.use.diskBytesWritten() - writtenBefore;
    sheet.add("write amplification", 1, written / batches / batchSize / items.itemBytes());
  }

  private static Map<String, Object> point(Sheet sheet, Duration time, Interval interval) {
    Map<String, Object> point = new LinkedHashMap<>();
    point.put("build", sheet.build.label);
    point.put("seconds", number(time.toMillis() / 1e3, 0));
    point.put("itemsPerSecond", number(interval.itemsPerSecond, 0));
    point.put("p999Millis", number(interval.p999Nanos / 1e6, 1));
    point.put("stalledSeconds", number(interval.store.stallSeconds(), 1));
    point.put("pendingCompactionMiB", number(interval.store.pendingBytes() / MEBIBYTE, 0));
    point.put("residentMiB", number(interval.store.residentBytes() / MEBIBYTE, 0));
    return point;
  }

  /** Leaves out the first third, in which caches fill. */
  static void summarize(Sheet sheet, List<Interval> intervals, double rate) {
    double achieved = mean(intervals, Interval::itemsPerSecond);
    if (achieved < RATE_SHARE_MIN * rate) {
      sheet.problem("the server did not keep up; lower --soak-rate");
    }
    int third = intervals.size() / 3;
    List<Interval> middle = intervals.subList(third, 2 * third);
    List<Interval> last = intervals.subList(2 * third, intervals.size());
    ToDoubleFunction<Interval> pending = interval -> interval.store.pendingBytes() / MEBIBYTE;
    ToDoubleFunction<Interval> resident = interval -> interval.store.residentBytes() / MEBIBYTE;
    sheet.add("pending compaction, middle third, MiB", 0, mean(middle, pending));
    sheet.add("pending compaction, last third, MiB", 0, mean(last, pending));
    sheet.ratio(
        "resident memory, last third against middle", mean(last, resident), mean(middle, resident));
    sheet.add("resident memory, last third, MiB", 0, mean(last, resident));
    sheet.add("overwrites, items/s", 0, achieved);
    sheet.millis(
        "highest p99.9 of a batch",
        intervals.stream().mapToLong(Interval::p999Nanos).max().orElseThrow());
    sheet.add(
        "stalled, s",
        1,
        intervals.stream().mapToDouble(interval -> interval.store.stallSeconds()).sum());
  }

  private static double mean(List<Interval> intervals, ToDoubleFunction<Interval> figure) {
    return intervals.stream().mapToDouble(figure).average().orElseThrow();
  }
}
