package dev.partita.lab.cost;

import dev.partita.base.Clock;
import dev.partita.lab.access.SecuredServers;
import dev.partita.lab.harness.ChildProcesses;
import dev.partita.lab.harness.Ports;
import dev.partita.lab.harness.ProcessUse;
import dev.partita.lab.harness.ReportTables;
import dev.partita.lab.vectors.ImageSearches;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Runs {@code lab cost}: two builds take turns under the same loads. */
public final class CostBenchmark {
  private static final int GROUPS = 12;
  private static final Duration WARM_UP_TURN = Duration.ofSeconds(5);

  /** A part of the benchmark that can be selected. */
  public enum Row {
    GROUPS,
    CLUSTER,
    PRODUCTION,
    STREAM,
    INDEXES,
    REPLICATED,
    LONE,
    PAGES,
    VECTORS
  }

  /**
   * The options of the command.
   *
   * @param images the directory of Fashion-MNIST
   * @param warmUp of each build's cluster; a single server gets a third of it
   * @param duration of each turn
   */
  public record Settings(
      String launcher,
      String baseline,
      List<Row> rows,
      Path images,
      int firstPort,
      Duration warmUp,
      int rounds,
      Duration duration) {}

  private final Settings settings;
  private final SecuredServers security;
  private final Clock clock;
  private final PrintStream progress;
  private final Ports ports;
  private final List<Map<String, Object>> figures = new ArrayList<>();
  private @Nullable ImageSearches images;

  public CostBenchmark(
      Settings settings, SecuredServers security, Clock clock, PrintStream progress) {
    this.settings = settings;
    this.security = security;
    this.clock = clock;
    this.progress = progress;
    this.ports = new Ports(settings.firstPort);
  }

  /** Returns a line for each figure. Throws if a measured request fails. Called once. */
  public List<Map<String, Object>> run() throws IOException, InterruptedException {
    // A missing data set must not end the run after the other rows.
    images = settings.rows.contains(Row.VECTORS) ? new ImageSearches(settings.images) : null;
    for (Row row : settings.rows) {
      try (ChildProcesses children = new ChildProcesses(Path.of(""), clock, progress)) {
        String name = row.name().toLowerCase(Locale.ROOT);
        progress.println(name + ": starting");
        Subject own = start(row, new Subjects(settings.launcher, "own", children, clock));
        Subject other = start(row, new Subjects(settings.baseline, "baseline", children, clock));
        warmUp(name + ", this build", own);
        warmUp(name + ", baseline", other);
        for (String load : own.loads().keySet()) {
          compare(name + ", " + load, load, own, other);
        }
        progress.printf(
            Locale.ROOT,
            "%s: resident peak %.0f MiB, baseline %.0f MiB%n",
            name,
            peakMebibytes(own),
            peakMebibytes(other));
        own.figures()
            .forEach((figure, value) -> {
              double[] pair = {value, Objects.requireNonNull(other.figures().get(figure))};
              figures.add(ReportTables.comparison(name + ": " + figure, List.of(pair), 4));
            });
      }
    }
    return figures;
  }

  private static double peakMebibytes(Subject subject) {
    return new ProcessUse(subject.processes().getFirst()).residentPeakBytes() / (1 << 20);
  }

  private Subject start(Row row, Subjects build) throws IOException, InterruptedException {
    return switch (row) {
      case GROUPS -> build.cluster(ports, GROUPS, List.of(64));
      case CLUSTER -> build.cluster(ports, 1, List.of(1, 8, 64, 256));
      case PRODUCTION -> build.production(security);
      case STREAM -> build.stream();
      case INDEXES -> build.indexes();
      case REPLICATED -> build.replicated(ports);
      case LONE -> build.lone();
      case PAGES -> build.pages();
      case VECTORS -> build.vectors(Objects.requireNonNull(images));
    };
  }

  /** Alternates the loads, because each makes the JIT compiler discard and compile code. */
  private void warmUp(String name, Subject subject) throws IOException, InterruptedException {
    Duration time = settings.warmUp.multipliedBy(subject.processes().size()).dividedBy(3);
    List<Subject.Load> loads = List.copyOf(subject.loads().values());
    for (int turn = 0; turn < time.dividedBy(WARM_UP_TURN); turn++) {
      double rate = loads.get(turn % loads.size()).run(WARM_UP_TURN).throughput();
      progress.printf(Locale.ROOT, "%s: warm-up: %.0f/s%n", name, rate);
    }
  }

  private void compare(String name, String load, Subject own, Subject other)
      throws IOException, InterruptedException {
    List<List<Turn>> rounds = new ArrayList<>();
    for (int round = 0; round < settings.rounds; round++) {
      rounds.add(
          List.of(turn(name + ", this build", own, load), turn(name + ", baseline", other, load)));
    }
    add(name + ": CPU us", rounds, Turn::processorMicros, 1);
    add(name + ": per second", rounds, turn -> turn.report().throughput(), 0);
    add(name + ": p99 ms", rounds, turn -> turn.report().latency().p99() / 1e6, 2);
    // NaN if the disk's writes cannot be counted.
    if (load.startsWith("PutItem") && rounds.getFirst().getFirst().writtenKilobytes() > 0) {
      add(name + ": KB written", rounds, Turn::writtenKilobytes, 1);
    }
  }

  private Turn turn(String name, Subject subject, String load)
      throws IOException, InterruptedException {
    Subject.Load run = Objects.requireNonNull(subject.loads().get(load));
    return Turn.take(name, subject.processes(), run, settings.duration, progress);
  }

  private void add(
      String name, List<List<Turn>> rounds, ToDoubleFunction<Turn> figure, int decimals) {
    List<double[]> pairs =
        rounds.stream().map(turns -> turns.stream().mapToDouble(figure).toArray()).toList();
    figures.add(ReportTables.comparison(name, pairs, decimals));
  }
}
