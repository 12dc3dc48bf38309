package dev.partita.lab;

import dev.partita.base.Clock;
import dev.partita.client.JsonTree;
import dev.partita.lab.access.SecuredServers;
import dev.partita.lab.cost.CostBenchmark;
import dev.partita.lab.cost.CostBenchmark.Row;
import dev.partita.lab.harness.ChildProcesses;
import dev.partita.lab.harness.ReportTables;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code lab cost}. */
@Command(
    name = "cost",
    description = "Compares the servers' processor time per request with another build's.",
    sortOptions = false,
    showDefaultValues = true)
final class CostCommand extends Experiment {
  @Option(
      names = "--baseline",
      paramLabel = "PROGRAM",
      description = "The other build's bin/partita. Without it, the ratios show the noise.")
  private @Nullable Path baseline;

  @Option(names = "--rows", split = ",", paramLabel = "ROW", description = "What to measure.")
  private List<String> rows =
      Stream.of(Row.values()).map(row -> row.name().toLowerCase(Locale.ROOT)).toList();

  @Option(names = "--images", paramLabel = "DIR", description = "The files of Fashion-MNIST.")
  private Path images = Path.of("/usr/share/datasets/fashion-mnist");

  @Option(names = "--first-port", paramLabel = "PORT", description = "Of the clusters' nodes.")
  private int firstPort = 21_000;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Of each cluster; a single server gets a third.")
  private double warmUpSeconds = 150;

  @Option(names = "--rounds", paramLabel = "N", description = "Of each load.")
  private int rounds = 5;

  @Option(names = "--duration", paramLabel = "SECONDS", description = "Of each build in a round.")
  private double durationSeconds = 5;

  @Override
  Measurement prepare() {
    if (rounds < 1 || !(durationSeconds >= 0.1) || !(warmUpSeconds >= 0)) {
      throw new IllegalArgumentException(
          "--rounds must be at least 1, --duration at least 0.1, and --warm-up not negative");
    }
    checkFirstPort(firstPort);
    if (baseline != null && !Files.isExecutable(baseline)) {
      throw new IllegalArgumentException("--baseline is not a program: " + baseline);
    }
    List<Row> selected = rows.stream().map(CostCommand::row).distinct().toList();
    return () -> measure(selected, System.err);
  }

  private static Row row(String name) {
    try {
      return Row.valueOf(name.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException unknown) {
      throw new IllegalArgumentException("unknown row: " + name, unknown);
    }
  }

  private Result measure(List<Row> selected, PrintStream progress)
      throws IOException, InterruptedException {
    String own = program();
    var settings =
        new CostBenchmark.Settings(
            own,
            baseline == null ? own : baseline.toAbsolutePath().toString(),
            selected,
            images,
            firstPort,
            seconds(warmUpSeconds),
            rounds,
            seconds(durationSeconds));
    try (ChildProcesses files = new ChildProcesses(Path.of(""), Clock.SYSTEM, progress)) {
      var security = new SecuredServers(files.directory(), Clock.SYSTEM);
      List<Map<String, Object>> figures =
          new CostBenchmark(settings, security, Clock.SYSTEM, progress).run();
      return new Result(ReportTables.table(figures), new JsonTree(figures).json() + "\n", true);
    }
  }
}
