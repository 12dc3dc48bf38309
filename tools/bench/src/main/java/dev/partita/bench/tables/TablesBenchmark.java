package dev.partita.bench.tables;

import dev.partita.base.Clock;
import dev.partita.bench.harness.ChildProcesses;
import dev.partita.bench.harness.ReportTables;
import dev.partita.bench.harness.Sample;
import dev.partita.bench.harness.ServerPages;
import dev.partita.bench.tables.Deployment.Usage;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Grows one database, and compares its costs at a small and at the full size. */
public final class TablesBenchmark {
  private static final Duration STORE_LATENCY = Duration.ofMillis(100);
  private static final Duration WRITE_INTERVAL = Duration.ofSeconds(5);

  /** Out of phase with the uploads. */
  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(2_900);

  private static final int FEW_BACKUPS = 10;
  private static final int BACKUP_RUNS = 3;
  private static final int STATUS_CALLS = 500;
  private static final int BACKLOG_ITEMS = 20;
  private static final int READ_KEYS = 400;
  private static final int TABLES_PER_RESTORE = 100;
  private static final Pattern LAG =
      Pattern.compile("partita_recovery_lag_seconds\\{.*table=\"table(\\d+)\".*} (\\S+)");

  /** A measurement. The status is measured only in a cluster. */
  public enum Row {
    IDLE,
    LAG,
    STATUS,
    BACKUP,
    OUTAGE
  }

  /**
   * The sizes of a run.
   *
   * @param port the first of two for each node of a cluster
   * @param duration of each measurement of idleness; those of the lag take half as long
   */
  public record Settings(
      String launcher,
      Set<Row> rows,
      int tables,
      int backups,
      int nodes,
      int memoryMebibytes,
      int port,
      Duration duration) {}

  private final Settings settings;
  private final Clock clock;
  private final PrintStream progress;
  private final Deployment deployment;
  private final Tables tables;
  private final long startNanos;

  /** The values of each figure at the small size, if it has one, and at the full size. */
  private final Map<String, List<Double>> figures = new LinkedHashMap<>();

  /** Prepares a run whose servers and data end with {@code processes}. */
  public TablesBenchmark(
      Settings settings, ChildProcesses processes, Clock clock, PrintStream progress)
      throws IOException {
    this.settings = settings;
    this.clock = clock;
    this.progress = progress;
    this.deployment = new Deployment(settings, processes);
    this.tables = new Tables(deployment, settings.tables, clock);
    this.startNanos = clock.monotonicNanos();
  }

  /** Returns the rows of the report. Throws if a server exits or anything is lost. */
  public List<Map<String, Object>> run() throws IOException, InterruptedException {
    deployment.start();
    try {
      growTo(Math.ceilDiv(settings.tables, 100));
      measureLag(Math.ceilDiv(settings.tables, 500));
      measureIdleness();
      measureBackup(FEW_BACKUPS);
      growTo(Math.ceilDiv(settings.tables, 10));
      measureStatus();
      growTo(Math.ceilDiv(settings.tables, 5));
      measureLag(tables.count());
      if (!settings.rows.equals(Set.of(Row.LAG))) {
        growTo(settings.tables);
      }
      measureIdleness();
      measureStatus();
      measureOutage();
      measureBackup(settings.backups - FEW_BACKUPS - BACKUP_RUNS);
    } finally {
      // A server's exit explains a failed request.
      deployment.checkRunning();
    }
    note("retried requests", tables.retries());
    return figures.entrySet().stream().map(each -> row(each.getKey(), each.getValue())).toList();
  }

  private static Map<String, Object> row(String figure, List<Double> values) {
    double small = values.size() > 1 ? values.getFirst() : Double.NaN;
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("figure", figure);
    row.put("small", ReportTables.number(small, 1));
    row.put("full", ReportTables.number(values.getLast(), 1));
    row.put("ratio", ReportTables.number(values.getLast() / small, 2));
    return row;
  }

  private void note(String figure, double value) {
    figures.computeIfAbsent(figure, _ -> new ArrayList<>()).add(value);
    say(figure + ": " + ReportTables.number(value, 1));
  }

  private void say(String text) {
    progress.println(Math.round(secondsSince(startNanos)) + " s: " + text);
  }

  private double secondsSince(long nanos) {
    return (clock.monotonicNanos() - nanos) / 1e9;
  }

  private void growTo(int count) throws IOException, InterruptedException {
    int before = tables.count();
    double millis = deployment.processorMillis(() -> tables.growTo(count));
    say(count + " tables; " + Math.round(millis / Math.max(1, count - before)) + " ms of CPU each");
  }

  private void measureIdleness() throws IOException, InterruptedException {
    if (!settings.rows.contains(Row.IDLE)) {
      return;
    }
    // Trims, merges and metrics follow the last writes for a little more than a minute.
    Thread.sleep(settings.duration.multipliedBy(5).dividedBy(4));
    Usage usage = deployment.usage(settings.duration);
    double minutes = settings.duration.toMillis() / 60e3;
    note("idle: fsyncs a minute", usage.fsyncs() / minutes);
    note("idle: KB written to disk a minute", usage.diskBytes() / 1e3 / minutes);
    note("idle: store requests a minute", usage.storeRequests() / minutes);
    note("idle: KB uploaded a minute", usage.storeBytes() / 1e3 / minutes);
    note("idle: CPU ms a second", usage.processorMillis() / minutes / 60);
  }

  private void measureLag(int written) throws IOException, InterruptedException {
    if (!settings.rows.contains(Row.LAG)) {
      return;
    }
    deployment.store.setLatency(STORE_LATENCY);
    long start = clock.monotonicNanos();
    Duration duration = settings.duration.dividedBy(2);
    long intervals = Math.ceilDiv(duration.toMillis(), WRITE_INTERVAL.toMillis());
    List<double[]> samples = new ArrayList<>();
    List<Deployment.Action> actions =
        List.of(
            () ->
                Tables.forEach(
                    0,
                    Math.toIntExact(intervals * written),
                    write -> {
                      sleepUntil(start + WRITE_INTERVAL.toNanos() * write / written);
                      tables.write(write % written, 1);
                    }),
            () -> {
              do {
                Thread.sleep(SAMPLE_INTERVAL);
                samples.add(lags(written));
              } while (clock.monotonicNanos() - start < duration.toNanos());
            });
    Tables.forEach(0, actions.size(), action -> actions.get(action).run());
    Sample all = new Sample(samples.stream().flatMapToDouble(DoubleStream::of));
    Sample slowest =
        new Sample(samples.stream().mapToDouble(lags -> DoubleStream.of(lags).max().orElseThrow()));
    note("recovery lag of all tables, median s", all.median());
    note("recovery lag of the slowest table, median s", slowest.median());
    note("recovery lag of the slowest table, maximum s", slowest.quantile(1));
    deployment.store.setLatency(Duration.ZERO);
    tables.awaitDrained(0);
  }

  private void sleepUntil(long nanos) throws InterruptedException {
    Thread.sleep(Duration.ofNanos(Math.max(0, nanos - clock.monotonicNanos())));
  }

  private double[] lags(int written) throws IOException {
    double[] lags =
        deployment.metrics().lines().stream()
            .map(LAG::matcher)
            .filter(Matcher::matches)
            .filter(line -> Integer.parseInt(line.group(1)) < written)
            .mapToDouble(line -> Double.parseDouble(line.group(2)))
            .toArray();
    if (lags.length < written) {
      throw new IOException("only " + lags.length + " of " + written + " tables report a lag");
    }
    return lags;
  }

  private void measureStatus() throws IOException, InterruptedException {
    if (!settings.rows.contains(Row.STATUS) || !deployment.isCluster()) {
      return;
    }
    URI status = deployment.address(0).resolve("/_partita/cluster?Brief=true");
    Deployment.Action calls =
        () -> {
          for (int call = 0; call < STATUS_CALLS; call++) {
            var _ = ServerPages.fetch(status, null);
          }
        };
    calls.run();
    note("cluster status: CPU ms", deployment.processorMillis(calls) / STATUS_CALLS);
  }

  private void measureBackup(int added) throws IOException, InterruptedException {
    if (!settings.rows.contains(Row.BACKUP)) {
      return;
    }
    tables.backUp(added);
    say(added + " more backups");
    // The cleanup after these backups also sends requests.
    Thread.sleep(settings.duration.dividedBy(4));
    long before = deployment.store.requests();
    for (int run = 0; run < BACKUP_RUNS; run++) {
      deployment.run("backup", "create", Tables.name(0));
    }
    note("backup: store requests", (double) (deployment.store.requests() - before) / BACKUP_RUNS);
  }

  private void measureOutage() throws IOException, InterruptedException {
    if (!settings.rows.contains(Row.OUTAGE)) {
      return;
    }
    setDown(true);
    long start = clock.monotonicNanos();
    Tables.forEach(0, tables.count(), table -> tables.write(table, BACKLOG_ITEMS));
    Tables.forEach(0, tables.count(), table -> tables.read(table, READ_KEYS));
    note("outage: writing and reading, s", secondsSince(start));
    note("outage: largest resident MiB", deployment.residentBytesMax() / (1 << 20));
    checkNoGaps();
    deployment.kill();
    start = clock.monotonicNanos();
    deployment.start();
    note("outage: restart, s", secondsSince(start));
    Tables.forEach(0, tables.count(), tables::verify);
    setDown(false);
    start = clock.monotonicNanos();
    tables.awaitDrained(0);
    note("outage: draining, s", secondsSince(start));
    checkNoGaps();
    Tables.forEach(
        0,
        Math.ceilDiv(tables.count(), TABLES_PER_RESTORE),
        restore -> tables.verifyRestore(restore * TABLES_PER_RESTORE));
    note("outage: tables with nothing lost", tables.count());
  }

  private void setDown(boolean isDown) {
    deployment.store.setDown(isDown);
    deployment.kinesis.service.setDown(isDown);
  }

  private void checkNoGaps() throws IOException {
    for (String metric : List.of("partita_backup_gaps_total", "partita_kinesis_gaps_total")) {
      if (deployment.sum(metric) > 0) {
        throw new IOException("changes were lost: see " + metric);
      }
    }
  }
}
