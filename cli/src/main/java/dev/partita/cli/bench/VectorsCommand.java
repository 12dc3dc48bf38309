package dev.partita.cli.bench;

import dev.partita.base.Clock;
import dev.partita.bench.harness.ChildProcesses;
import dev.partita.bench.harness.ReportTables;
import dev.partita.bench.vectors.VectorBenchmark;
import dev.partita.cli.options.Surroundings;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita bench vectors}. */
@Command(
    name = "vectors",
    description = "Measures SearchVectors on Fashion-MNIST, beside an exact scan and pgvector.",
    sortOptions = false,
    showDefaultValues = true)
public final class VectorsCommand extends BenchSubcommand {
  /** A tenth of the items must get a graph. */
  private static final int ITEMS_MIN = 10_000;

  @Option(names = "--data", paramLabel = "DIR", description = "The four files of Fashion-MNIST.")
  private Path data = Path.of("/usr/share/datasets/fashion-mnist");

  @Option(
      names = "--postgres",
      paramLabel = "DIR",
      description = "The programs of a PostgreSQL with pgvector. It refuses to run as root.")
  private @Nullable Path postgres;

  @Option(
      names = "--items",
      paramLabel = "N",
      description = "Up to 600000; beyond 60000, images are repeated with a shift.")
  private int items = 60_000;

  @Option(names = "--queries", paramLabel = "N", description = "Different queries.")
  private int queries = 1_000;

  @Option(
      names = "--fractions",
      description = "Components from 0 to 1 instead of integers up to 255.")
  private boolean fractions;

  @Option(names = "--connections", paramLabel = "N", description = "For searches per second.")
  private int connections = 4;

  @Option(names = "--rounds", paramLabel = "N", description = "Of each comparison.")
  private int rounds = 3;

  @Option(names = "--duration", paramLabel = "SECONDS", description = "Of each system in a round.")
  private double durationSeconds = 4;

  private final Surroundings surroundings;

  /** Creates the command, which starts servers with the launcher that started it. */
  public VectorsCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  Measurement prepare() {
    if (items < ITEMS_MIN
        || queries < 1
        || connections < 1
        || rounds < 1
        || !(durationSeconds > 0)) {
      throw new IllegalArgumentException(
          "--items must be at least " + ITEMS_MIN + ", and the other numbers positive");
    }
    return () -> measure(System.err);
  }

  private Result measure(PrintStream progress) throws IOException, InterruptedException {
    VectorBenchmark.Settings settings =
        new VectorBenchmark.Settings(
            surroundings.program(),
            data,
            postgres,
            items,
            queries,
            fractions,
            connections,
            rounds,
            seconds(durationSeconds));
    try (ChildProcesses processes = new ChildProcesses(Path.of(""), Clock.SYSTEM, progress)) {
      List<Map<String, Object>> rows =
          new VectorBenchmark(settings, processes, Clock.SYSTEM, progress).run();
      return new Result(ReportTables.table(rows), new JsonTree(rows).json() + "\n", true);
    }
  }
}
