package dev.partita.cli.bench;

import dev.partita.base.Clock;
import dev.partita.bench.compare.Comparison;
import dev.partita.bench.compare.ComparisonReport;
import dev.partita.bench.compare.ComparisonSettings;
import dev.partita.bench.compare.Row;
import dev.partita.bench.latency.LatencyComparison;
import dev.partita.bench.latency.LatencyReport;
import dev.partita.bench.latency.LatencyRow;
import dev.partita.bench.latency.LatencySettings;
import dev.partita.cli.options.Surroundings;
import dev.partita.client.JsonTree;
import dev.partita.storage.format.ItemKeyFormat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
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
              + " server), large (data of 10 times the memory). Default: these five. Also"
              + " mongodb, start (a new cluster), flood (needs --baseline) and restart. Latency"
              + " of one node: neighbours (or one of neighbour-batch, neighbour-scan,"
              + " neighbour-backfill, neighbour-backup), vector-backfill, vector-search,"
              + " overload (overload-put, overload-indexed, overload-batch), query, queue, growth,"
              + " soak, sweep, neighbour-restore, neighbour-import."
              + " Of three nodes: cluster-verify, cluster-backfill, cluster-backfill-puts,"
              + " cluster-delay.")
  private @Nullable List<String> rows;

  @Option(names = "--etcd", paramLabel = "FILE", description = "etcd, for the rows few and many.")
  private @Nullable Path etcd;

  @Option(names = "--mongod", paramLabel = "FILE", description = "MongoDB, for the row mongodb.")
  private @Nullable Path mongod;

  @Option(
      names = "--delay",
      paramLabel = "MILLIS",
      description = "Between the nodes of each cluster, in each direction (Linux).")
  private double delayMillis;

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
      description = "Of the cluster. Default: 1, as in any new cluster.")
  private @Nullable Integer groups;

  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "Items, of 200 bytes each; records in the row sweep.")
  private long keys = 100_000;

  @Option(
      names = "--large-memory",
      paramLabel = "MIB",
      description = "Memory in the rows large, growth and soak.")
  private int largeMemory = 256;

  @Option(
      names = "--large-item-size",
      paramLabel = "BYTES",
      description = "Item size in these rows. Larger items fill the table sooner.")
  private int largeItemBytes = 200;

  @Option(names = "--large-items", paramLabel = "N", description = "In the rows growth and soak.")
  private long largeItems = 17_000_000;

  @Option(names = "--direct-reads", description = "Bypasses the page cache in growth and soak.")
  private boolean directReads;

  @Option(names = "--sorted-fill", description = "Fills in storage order before a soak: faster.")
  private boolean sortedFill;

  @Option(names = "--soak", paramLabel = "SECONDS", description = "Of overwrites in the row soak.")
  private double soakSeconds = 1_800;

  @Option(names = "--soak-rate", paramLabel = "N", description = "Items per second in that row.")
  private double soakRate = 5_000;

  @Option(names = "--queue-deletes", paramLabel = "N", description = "In the row queue.")
  private long queueDeletes = 200_000;

  @Option(names = "--queue-pause", paramLabel = "SECONDS", description = "After these deletes.")
  private double queuePauseSeconds = 30;

  @Option(names = "--chart", paramLabel = "FILE", description = "Gets the row sweep as SVG.")
  private @Nullable Path chart;

  @Option(
      names = "--busy-items",
      paramLabel = "N",
      description = "Items of the busy table in the rows neighbours; also scales cluster-backfill.")
  private long busyItems = 500_000;

  @Option(
      names = "--busy-item-size",
      paramLabel = "BYTES",
      description = "Size of each of the busy items, except vectors.")
  private int busyItemBytes = 200;

  @Option(
      names = "--by-thread",
      description = "Also prints CPU time and context switches by thread (Linux).")
  private boolean profile;

  @Option(names = "--data", paramLabel = "DIR", description = "Gets a temporary directory.")
  private Path data = Path.of(".");

  @Option(names = "--port", paramLabel = "N", description = "The first of 27 loopback ports.")
  private int port = 7400;

  /** Creates the command, which starts servers with the launcher that started it. */
  public CompareCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  Measurement prepare() {
    Set<Row> systemRows =
        rows == null ? EnumSet.range(Row.FEW, Row.LARGE) : EnumSet.noneOf(Row.class);
    Set<LatencyRow> latencyRows = EnumSet.noneOf(LatencyRow.class);
    for (String word : rows == null ? List.<String>of() : rows) {
      List<Row> named =
          Stream.of(Row.values()).filter(row -> row.name().equalsIgnoreCase(word)).toList();
      if (named.isEmpty() && LatencyRow.named(word).isEmpty()) {
        throw new IllegalArgumentException("there is no row '" + word + "'; see --help");
      }
      systemRows.addAll(named);
      latencyRows.addAll(LatencyRow.named(word));
    }
    if (systemRows.isEmpty() && (profile || etcd != null || groups != null)) {
      throw new IllegalArgumentException(
          "--by-thread, --etcd and --replication-groups do not apply to these rows");
    }
    if (systemRows.isEmpty() && (mongod != null || delayMillis != 0)) {
      throw new IllegalArgumentException("--mongod and --delay do not apply to these rows");
    }
    ComparisonSettings.Peers peers =
        new ComparisonSettings.Peers(executable(mongod), seconds(delayMillis / 1_000));
    ComparisonSettings.Programs programs =
        new ComparisonSettings.Programs(
            surroundings.program(), executable(baseline), executable(etcd), data, port);
    ComparisonSettings.Timing timing =
        new ComparisonSettings.Timing(seconds(warmUpSeconds), seconds(durationSeconds), rounds);
    ComparisonSettings.Sizes sizes =
        new ComparisonSettings.Sizes(
            memory,
            groups == null ? OptionalInt.empty() : OptionalInt.of(groups),
            keys,
            largeMemory,
            largeItemBytes);
    Optional<ComparisonSettings> systems =
        systemRows.isEmpty() && !latencyRows.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new ComparisonSettings(systemRows, programs, timing, sizes, profile, peers));
    LatencySettings latency =
        new LatencySettings(
            latencyRows,
            programs,
            timing,
            sizes,
            busyItems,
            busyItemBytes,
            new LatencySettings.Queue(queueDeletes, seconds(queuePauseSeconds)),
            large(),
            Optional.ofNullable(chart));
    return () -> run(systems, latency);
  }

  private LatencySettings.Large large() {
    return new LatencySettings.Large(
        largeItems,
        directReads,
        sortedFill ? Optional.of(ItemKeyFormat::hash) : Optional.empty(),
        seconds(soakSeconds),
        soakRate);
  }

  private static Result run(Optional<ComparisonSettings> systems, LatencySettings latency)
      throws IOException, InterruptedException {
    StringJoiner text = new StringJoiner("\n");
    Map<String, Object> json = new LinkedHashMap<>();
    boolean succeeded = true;
    if (systems.isPresent()) {
      ComparisonReport report = new Comparison(systems.get(), Clock.SYSTEM, System.err).run();
      text.add(report.text());
      json.putAll(JsonTree.parse(report.json().getBytes(StandardCharsets.UTF_8)).members());
      succeeded = report.withinErrorBound();
    }
    if (!latency.rows().isEmpty()) {
      LatencyReport report = new LatencyComparison(latency, Clock.SYSTEM, System.err).run();
      text.add(report.text());
      json.putAll(report.members());
      succeeded &= report.isValid();
    }
    return new Result(text.toString(), new JsonTree(json).json() + "\n", succeeded);
  }

  private static Optional<Path> executable(@Nullable Path file) {
    if (file != null && !(Files.isRegularFile(file) && Files.isExecutable(file))) {
      throw new IllegalArgumentException(file + " is not an executable file");
    }
    return Optional.ofNullable(file).map(Path::toAbsolutePath);
  }
}
