package dev.partita.lab.cost;

import dev.partita.base.Clock;
import dev.partita.lab.harness.ChildProcesses;
import dev.partita.lab.harness.Ports;
import dev.partita.lab.harness.ReportTables;
import dev.partita.lab.harness.Sample;
import dev.partita.load.BenchmarkReport;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs {@code lab groups}. The clusters run one after another, because idle groups take processor
 * time too.
 */
public final class GroupsBenchmark {
  private static final int CONNECTIONS = 768;
  private static final Duration P99_MAX = Duration.ofMillis(20);

  /**
   * The options of the command.
   *
   * @param groups the number of replication groups of each cluster
   * @param duration of each measurement
   */
  public record Settings(
      String launcher,
      List<Integer> groups,
      int firstPort,
      Duration warmUp,
      int rounds,
      Duration duration) {}

  private record Round(Turn saturated, double rateWithinP99) {}

  private final Settings settings;
  private final Clock clock;
  private final PrintStream progress;

  public GroupsBenchmark(Settings settings, Clock clock, PrintStream progress) {
    this.settings = settings;
    this.clock = clock;
    this.progress = progress;
  }

  /** Returns a row for each cluster. Throws if a request of a saturating load fails. */
  public List<Map<String, Object>> run() throws IOException, InterruptedException {
    Ports ports = new Ports(settings.firstPort);
    List<Map<String, Object>> rows = new ArrayList<>();
    for (int groups : settings.groups) {
      try (ChildProcesses children = new ChildProcesses(Path.of(""), clock, progress)) {
        Subjects.Cluster cluster =
            new Subjects(settings.launcher, "node", children, clock).spread(ports, groups);
        Subject.Load closedLoop = cluster.puts(CONNECTIONS);
        var _ = closedLoop.run(settings.warmUp);
        String name = groups + " groups";
        List<Round> rounds = new ArrayList<>();
        while (rounds.size() < settings.rounds) {
          Turn saturated =
              Turn.take(name, cluster.nodes(), closedLoop, settings.duration, progress);
          double highest =
              RateSearch.highest(
                  saturated.report().throughput(), rate -> isWithinP99(name, cluster, rate));
          rounds.add(new Round(saturated, highest));
        }
        rows.add(row(groups, rounds));
      }
    }
    return rows;
  }

  private boolean isWithinP99(String name, Subjects.Cluster cluster, double rate)
      throws IOException, InterruptedException {
    BenchmarkReport report = cluster.putsAt(rate, CONNECTIONS, settings.duration);
    long p99 = report.latency().p99();
    progress.printf(
        Locale.ROOT,
        "%s at %.0f/s: p99 %.2f ms, %d failed%n",
        name,
        rate,
        p99 / 1e6,
        report.failed());
    return report.failed() == 0 && report.succeeded() > 0 && p99 <= P99_MAX.toNanos();
  }

  private static Map<String, Object> row(int groups, List<Round> rounds) {
    Sample rates = Sample.of(rounds, Round::rateWithinP99);
    Sample saturated = Sample.of(rounds, round -> round.saturated.report().throughput());
    Sample micros = Sample.of(rounds, round -> round.saturated.processorMicros());
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("groups", ReportTables.number(groups, 0));
    row.put("perSecondWithinP99", ReportTables.number(rates.median(), 0));
    row.put("min", ReportTables.number(rates.quantile(0), 0));
    row.put("max", ReportTables.number(rates.quantile(1), 0));
    row.put("perSecondSaturated", ReportTables.number(saturated.median(), 0));
    row.put("cpuMicrosSaturated", ReportTables.number(micros.median(), 1));
    return row;
  }
}
