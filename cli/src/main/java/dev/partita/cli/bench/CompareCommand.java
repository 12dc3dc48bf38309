package dev.partita.cli.bench;

import dev.partita.base.Clock;
import dev.partita.bench.compare.Comparison;
import dev.partita.bench.compare.ComparisonReport;
import dev.partita.bench.compare.ComparisonSettings;
import dev.partita.bench.compare.Row;
import dev.partita.cli.options.Surroundings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita bench compare}: a cluster against etcd, a single server and the bare server. */
@Command(
    name = "compare",
    description =
        "Starts three nodes, one node, three nodes of etcd and a bare server on this machine,"
            + " loads them in turns and prints ratios.",
    sortOptions = false,
    showDefaultValues = true)
public final class CompareCommand extends BenchSubcommand {
  private final Surroundings surroundings;

  @Option(
      names = "--rows",
      paramLabel = "ROW",
      split = ",",
      description =
          "few (8 connections), many (256), paced (1,000 puts per second), ceiling (the bare"
              + " server), large (data of 10 times the memory). Default: all.")
  private @Nullable Set<Row> rows;

  @Option(names = "--etcd", paramLabel = "FILE", description = "etcd, for the rows few and many.")
  private @Nullable Path etcd;

  @Option(
      names = "--baseline",
      paramLabel = "FILE",
      description = "The bin/partita of another build, to compare this one with.")
  private @Nullable Path baseline;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      description = "Of a cluster. The other servers get 5 to 20 percent of it.")
  private double warmUpSeconds = 120;

  @Option(names = "--duration", paramLabel = "SECONDS", description = "Of one measurement.")
  private double durationSeconds = 10;

  @Option(names = "--rounds", paramLabel = "N", description = "Measurements of each figure.")
  private int rounds = 5;

  @Option(names = "--memory", paramLabel = "MIB", description = "Of each Partita process.")
  private int memory = 1024;

  @Option(
      names = "--replication-groups",
      paramLabel = "N",
      description = "Of the cluster. Default: one per node.")
  private @Nullable Integer groups;

  @Option(names = "--keys", paramLabel = "N", description = "Items, of 200 bytes each.")
  private long keys = 100_000;

  @Option(names = "--large-memory", paramLabel = "MIB", description = "Memory in the row large.")
  private int largeMemory = 256;

  @Option(
      names = "--large-item-size",
      paramLabel = "BYTES",
      description = "Item size in the row large. Larger items fill the table sooner.")
  private int largeItemBytes = 200;

  @Option(
      names = "--by-thread",
      description = "Also prints CPU time and context switches by thread (Linux).")
  private boolean profile;

  @Option(names = "--data", paramLabel = "DIR", description = "Gets a temporary directory.")
  private Path data = Path.of(".");

  @Option(names = "--port", paramLabel = "N", description = "The first of 18 loopback ports.")
  private int port = 7400;

  /** Creates the command, which starts servers with the launcher that started it. */
  public CompareCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  Measurement prepare() {
    ComparisonSettings settings =
        new ComparisonSettings(
            rows == null ? EnumSet.allOf(Row.class) : rows,
            new ComparisonSettings.Programs(
                surroundings.program(), executable(baseline), executable(etcd), data, port),
            new ComparisonSettings.Timing(seconds(warmUpSeconds), seconds(durationSeconds), rounds),
            new ComparisonSettings.Sizes(
                memory,
                groups == null ? OptionalInt.empty() : OptionalInt.of(groups),
                keys,
                largeMemory,
                largeItemBytes),
            profile);
    return () -> {
      ComparisonReport report = new Comparison(settings, Clock.SYSTEM, System.err).run();
      return new Result(report.text(), report.json(), report.withinErrorBound());
    };
  }

  private static Optional<Path> executable(@Nullable Path file) {
    if (file != null && !(Files.isRegularFile(file) && Files.isExecutable(file))) {
      throw new IllegalArgumentException(file + " is not an executable file");
    }
    return Optional.ofNullable(file).map(Path::toAbsolutePath);
  }
}
