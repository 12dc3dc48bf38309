package dev.partita.cli.bench;

import dev.partita.base.Clock;
import dev.partita.base.Internal;
import dev.partita.bench.harness.ChildProcesses;
import dev.partita.bench.harness.ReportTables;
import dev.partita.bench.tables.TablesBenchmark;
import dev.partita.bench.tables.TablesBenchmark.Row;
import dev.partita.cli.options.Surroundings;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita bench tables}: what many tables and old backups cost. */
@Internal
@Command(
    name = "tables",
    description =
        "Starts a server or a cluster, with data in the current directory, and compares its costs"
            + " with few and with many tables and backups.",
    sortOptions = false,
    showDefaultValues = true)
public final class TablesCommand extends BenchSubcommand {
  private static final int TABLES_MAX = 10_000;
  private static final int BACKUPS_MIN = 20;
  private static final int BACKUPS_MAX = 100_000;

  @Option(names = "--tables", paramLabel = "N", description = "At the full size.")
  private int tables = 2_500;

  @Option(names = "--backups", paramLabel = "N", description = "Old ones at the full size.")
  private int backups = 3_000;

  @Option(names = "--nodes", paramLabel = "N", description = "1 or 3.")
  private int nodes = 1;

  @Option(names = "--memory", paramLabel = "MIB", description = "Of each node.")
  private int memoryMebibytes = 512;

  @Option(
      names = "--rows",
      paramLabel = "ROW",
      split = ",",
      description = "Of idle, lag, status (needs three nodes), backup and outage. By default all.")
  private List<String> rows = List.of();

  @Option(names = "--duration", paramLabel = "SECONDS", description = "Of idle; lag takes half.")
  private double durationSeconds = 60;

  @Option(names = "--port", paramLabel = "N", description = "The first of 6 loopback ports.")
  private int port = 7400;

  private final Surroundings surroundings;

  /** Creates the command, which starts servers with the launcher that started it. */
  public TablesCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  Measurement prepare() {
    require(tables >= 1 && tables <= TABLES_MAX, "--tables must be 1 to " + TABLES_MAX);
    require(
        backups >= BACKUPS_MIN && backups <= BACKUPS_MAX,
        "--backups must be " + BACKUPS_MIN + " to " + BACKUPS_MAX);
    require(nodes == 1 || nodes == 3, "--nodes must be 1 or 3");
    require(durationSeconds >= 1, "--duration must be at least 1");
    require(port >= 1 && port <= 65_530, "--port must be 1 to 65530");
    Set<Row> chosen = rows.isEmpty() ? EnumSet.allOf(Row.class) : EnumSet.noneOf(Row.class);
    for (Row row : Row.values()) {
      if (rows.contains(row.name().toLowerCase(Locale.ROOT))) {
        require(row != Row.STATUS || nodes > 1, "the row status needs --nodes 3");
        chosen.add(row);
      }
    }
    require(
        chosen.size() >= Set.copyOf(rows).size(),
        "--rows must name idle, lag, status, backup or outage");
    TablesBenchmark.Settings settings =
        new TablesBenchmark.Settings(
            surroundings.program(),
            chosen,
            tables,
            backups,
            nodes,
            memoryMebibytes,
            port,
            seconds(durationSeconds));
    return () -> measure(settings, System.err);
  }

  private static Result measure(TablesBenchmark.Settings settings, PrintStream progress)
      throws IOException, InterruptedException {
    try (ChildProcesses processes = new ChildProcesses(Path.of(""), Clock.SYSTEM, progress)) {
      List<Map<String, Object>> rows =
          new TablesBenchmark(settings, processes, Clock.SYSTEM, progress).run();
      return new Result(ReportTables.table(rows), new JsonTree(rows).json() + "\n", true);
    }
  }
}
