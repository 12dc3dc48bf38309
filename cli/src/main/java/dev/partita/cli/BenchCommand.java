package dev.partita.cli;

import dev.partita.base.Clock;
import dev.partita.bench.Benchmark;
import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.BenchmarkSettings;
import dev.partita.bench.JsonReport;
import dev.partita.bench.KeyDistribution;
import dev.partita.bench.OperationMix;
import dev.partita.bench.StreamBenchmark;
import dev.partita.bench.StreamReport;
import dev.partita.bench.StreamView;
import dev.partita.bench.TextReport;
import dev.partita.bench.backup.BackupBenchmark;
import dev.partita.bench.backup.BackupReport;
import dev.partita.bench.ceiling.CeilingComparison;
import dev.partita.bench.ceiling.CeilingReport;
import dev.partita.bench.regions.ReplicaBenchmark;
import dev.partita.bench.regions.ReplicaReport;
import dev.partita.cli.bench.AccessBenchmark;
import dev.partita.cli.bench.AccessReport;
import dev.partita.cli.options.AdminClient;
import dev.partita.cli.options.ServerOptions;
import dev.partita.client.Endpoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** {@code partita bench}: measures an endpoint. */
@Command(
    name = "bench",
    description = "Measures any endpoint that speaks the DynamoDB API.",
    sortOptions = false,
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    footer = {
      "",
      "Progress goes to stderr, the report to stdout.",
      "Exit code: 0, 1 if the run failed or errors exceed --max-error-ratio, 2 for wrong options."
    })
final class BenchCommand implements Callable<Integer> {

  /** Options about the table. */
  static final class TableOptions {
    @Option(names = "--table", paramLabel = "NAME", description = "Created if missing.")
    String name = "bench";

    @Option(
        names = "--global-indexes",
        paramLabel = "N",
        description = "Global secondary indexes of the table; every put changes a row in each.")
    int globalIndexes;

    @Option(
        names = "--stream",
        paramLabel = "VIEW_TYPE",
        description =
            "The table has a stream: KEYS_ONLY, NEW_IMAGE, OLD_IMAGE or NEW_AND_OLD_IMAGES.")
    @Nullable StreamView stream;

    BenchmarkSettings.Table read() {
      return new BenchmarkSettings.Table(name, globalIndexes, Optional.ofNullable(stream));
    }
  }

  /** Options about the workload. */
  static final class WorkloadOptions {
    @Option(
        names = "--operation",
        paramLabel = "OP",
        description = "put, get, query, update, transact, mixed, or weights: get=80,put=20.")
    String operation = "put";

    @Option(names = "--mix", paramLabel = "WEIGHTS", description = "Weights of the mixed workload.")
    String mix = "get=50,put=50";

    @Option(names = "--item-size", paramLabel = "BYTES", description = "Size of an item.")
    int itemBytes = 200;

    @Option(names = "--keys", paramLabel = "N", description = "Number of different items.")
    long keyCount = 100_000;

    @Option(names = "--distribution", paramLabel = "D", description = "uniform or zipfian (0.99).")
    KeyDistribution distribution = KeyDistribution.UNIFORM;

    @Option(names = "--query-items", paramLabel = "N", description = "Items in a query's response.")
    int itemsPerQuery = 20;

    @Option(
        names = "--transaction-items",
        paramLabel = "N",
        description = "Items written by each transaction.")
    int itemsPerTransaction = 2;

    @Option(names = "--consistent-read", description = "Strongly consistent GetItem and Query.")
    boolean consistentRead;

    @Option(names = "--seed", paramLabel = "N", description = "Same seed, same requests.")
    long seed = 1;

    BenchmarkSettings.Workload read() {
      return read(operation);
    }

    BenchmarkSettings.Workload read(String operation) {
      OperationMix operations =
          OperationMix.parse(
              operation.equalsIgnoreCase("mixed")
                  ? mix
                  : operation.indexOf('=') < 0 ? operation + "=1" : operation);
      return new BenchmarkSettings.Workload(
          operations,
          itemBytes,
          keyCount,
          distribution,
          itemsPerQuery,
          itemsPerTransaction,
          consistentRead,
          seed);
    }
  }

  /** Options about the pace. */
  static final class PaceOptions {
    @Option(
        names = "--rate",
        paramLabel = "N|max",
        description =
            "Requests per second at regular intervals (open loop; latency is measured from the"
                + " due time), or max: every connection is always busy (closed loop).")
    String rate = "max";

    @Option(names = "--connections", paramLabel = "N", description = "TCP connections.")
    int connections = 64;

    @Option(names = "--threads", paramLabel = "N", description = "Event loops of the generator.")
    int threads = 1;

    @Option(names = "--warm-up", paramLabel = "SECONDS", description = "Not measured.")
    double warmUpSeconds = 5;

    @Option(names = "--duration", paramLabel = "SECONDS", description = "Measured.")
    double durationSeconds = 20;

    @Option(names = "--timeout", paramLabel = "SECONDS", description = "Timeout of one request.")
    double timeoutSeconds = 10;

    BenchmarkSettings.Pace read() {
      return new BenchmarkSettings.Pace(
          rate.equalsIgnoreCase("max") ? Optional.empty() : Optional.of(number(rate)),
          connections,
          threads,
          seconds(warmUpSeconds),
          seconds(durationSeconds),
          seconds(timeoutSeconds));
    }

    private static double number(String rate) {
      try {
        return Double.parseDouble(rate);
      } catch (NumberFormatException e) {
        throw new IllegalArgumentException("--rate must be a number or max, not '" + rate + "'", e);
      }
    }

    private static Duration seconds(double seconds) {
      return Duration.ofMillis(Math.round(seconds * 1000));
    }
  }

  @Spec private @Nullable CommandSpec spec;

  @Mixin private ServerOptions server;

  @Option(
      names = "--setup-endpoint",
      paramLabel = "URL",
      description =
          "If --endpoint is a dax:// or daxs:// URL: the HTTP endpoint behind it, which creates the"
              + " table. Default: as for --endpoint.")
  private @Nullable String setupEndpoint;

  @Mixin private TableOptions table = new TableOptions();

  @Mixin private WorkloadOptions workload = new WorkloadOptions();

  @Mixin private PaceOptions pace = new PaceOptions();

  @Option(
      names = "--index-lag",
      description =
          "Also measures how long after a write a Query of the first global index finds the item.")
  private boolean indexLag;

  @Option(
      names = "--read-stream",
      description =
          "Measures GetRecords on the table's stream instead of the workload: one reader alone,"
              + " then one for each shard, each for --warm-up and --duration.")
  private boolean readStream;

  @Option(
      names = "--fill",
      paramLabel = "WHEN",
      fallbackValue = "always",
      arity = "0..1",
      description = "Fill the table first: auto (if items are missing), always, never.")
  private BenchmarkSettings.Filling filling = BenchmarkSettings.Filling.AUTO;

  @Option(names = "--max-error-ratio", paramLabel = "R", description = "0 to 1.")
  private double maxErrorRatio = 0.001;

  @Option(names = "--json", description = "Prints JSON instead of text.")
  private boolean json;

  @Option(
      names = "--json-file",
      paramLabel = "FILE",
      description = "Also writes JSON to this" + " file.")
  private @Nullable Path jsonFile;

  @Option(
      names = "--ceiling",
      description =
          "Also runs a bare server (only HTTP, JSON and RocksDB with fsync) and compares its"
              + " throughput with the endpoint's.")
  private boolean ceiling;

  @Option(names = "--ceiling-rounds", paramLabel = "N", description = "Number of rounds.")
  private int ceilingRounds = 5;

  @Option(
      names = "--ceiling-data",
      paramLabel = "DIR",
      description =
          "Directory for the bare server's data, removed afterwards; use the" + " endpoint's disk.")
  private Path ceilingData = Path.of("partita-ceiling");

  @Option(
      names = "--backups",
      paramLabel = "BUCKET",
      description =
          "Measures PutItem with and without recovery, then backup, restore, export and import,"
              + " on temporary tables. The exported files stay in BUCKET, which must exist.")
  private @Nullable String backupBucket;

  @Option(names = "--data-size", paramLabel = "MB", description = "Table size for --backups.")
  private int dataMegabytes = 200;

  @Option(
      names = "--backup-rounds",
      paramLabel = "N",
      description = "Rounds of the PutItem measurements of --backups.")
  private int backupRounds = 3;

  @Option(
      names = "--access",
      description =
          "Starts servers of its own, with data in the current directory, and compares put and get"
              + " (or --operation) when open, signed, with 50 policies, and over TLS."
              + " Its default --warm-up is 20.")
  private boolean access;

  @Option(
      names = "--access-rounds",
      paramLabel = "N",
      description = "Rounds of --access, which share the --duration.")
  private int accessRounds = 40;

  @Option(
      names = "--replica",
      paramLabel = "REGION",
      description =
          "Measures a global table with a replica in REGION: lag, PutItem with the link paused,"
              + " and how fast the backlog drains. The servers need --test-controls.")
  private @Nullable String replicaRegion;

  @Option(
      names = "--replica-endpoint",
      paramLabel = "URL",
      description = "The server of --replica. Default: as for --endpoint.")
  private @Nullable URI replicaEndpoint;

  BenchCommand(Map<String, String> environment) {
    this.server = new ServerOptions(environment);
  }

  /** The measurement that the options describe, after they were checked. */
  private interface Measurement {
    /** Measures and prints the report. Returns the exit code. */
    int run() throws IOException, InterruptedException;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    CommandSpec command = Objects.requireNonNull(spec, "not parsed");
    BenchmarkSettings settings;
    Measurement measurement;
    try {
      settings = read(command);
      measurement = measurement(settings, command.commandLine().getOut());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), e.getMessage(), e);
    }
    if (!access) {
      // It creates the table if it is missing, and most workloads write.
      URI changed = settings.target().endpoint();
      command.commandLine().getErr().println("partita bench: changes " + changed);
    }
    try {
      return measurement.run();
    } catch (IOException e) {
      command.commandLine().getErr().println("partita bench: " + e.getMessage());
      return 1;
    }
  }

  private Measurement accessMeasurement(BenchmarkSettings settings, PrintWriter out) {
    ParseResult given = Objects.requireNonNull(spec).commandLine().getParseResult();
    if (given.hasMatchedOption("--endpoint") || replicaRegion != null || measuresMore()) {
      throw new IllegalArgumentException("--access measures its own servers, and nothing else");
    }
    Map<String, BenchmarkSettings.Workload> workloads = new LinkedHashMap<>();
    for (String name :
        given.hasMatchedOption("--operation")
            ? List.of(workload.operation)
            : List.of("put", "get")) {
      workloads.put(name, workload.read(name));
    }
    // The JIT compilers of four processes share the machine with the load.
    Duration warmUp =
        given.hasMatchedOption("--warm-up") ? settings.pace().warmUp() : Duration.ofSeconds(20);
    AccessBenchmark benchmark =
        new AccessBenchmark(settings, workloads, warmUp, accessRounds, Clock.SYSTEM, System.err);
    return () -> {
      AccessReport report = benchmark.run(Path.of(""));
      print(out, report.text(), report.json());
      return report.withinErrorBound() ? 0 : 1;
    };
  }

  private Measurement replicaMeasurement(
      BenchmarkSettings settings, String region, PrintWriter out) {
    if (measuresMore() || settings.target().dax().isPresent()) {
      throw new IllegalArgumentException("--replica needs HTTP, and measures nothing else");
    }
    Endpoint own = settings.target().api();
    URI address = replicaEndpoint == null ? own.address() : replicaEndpoint;
    ReplicaBenchmark benchmark =
        new ReplicaBenchmark(
            settings,
            new Endpoint(address, region, own.credentials(), own.trust()),
            (at, path, parameters) ->
                parameters == null
                    ? new AdminClient(at).get(path)
                    : new AdminClient(at).post(path, parameters),
            Clock.SYSTEM,
            System.err);
    return () -> {
      ReplicaReport report = benchmark.run();
      print(out, report.text(), report.json());
      return 0;
    };
  }

  private boolean measuresMore() {
    return ceiling || indexLag || readStream || backupBucket != null;
  }

  private Measurement measurement(BenchmarkSettings settings, PrintWriter out) {
    if (replicaEndpoint != null && replicaRegion == null) {
      throw new IllegalArgumentException("--replica-endpoint needs --replica");
    }
    if (access) {
      return accessMeasurement(settings, out);
    }
    if (replicaRegion != null) {
      return replicaMeasurement(settings, replicaRegion, out);
    }
    if (backupBucket != null) {
      if (ceiling || indexLag || readStream) {
        throw new IllegalArgumentException("--backups measures nothing else in the same run");
      }
      BackupBenchmark benchmark =
          new BackupBenchmark(
              settings,
              backupBucket,
              dataMegabytes * 1_000_000L,
              backupRounds,
              Clock.SYSTEM,
              System.err);
      return () -> {
        BackupReport report = benchmark.run();
        print(out, report.text(), report.json());
        return 0;
      };
    }
    if (readStream) {
      if (ceiling || indexLag) {
        throw new IllegalArgumentException("--read-stream measures nothing else in the same run");
      }
      StreamBenchmark benchmark = new StreamBenchmark(settings, Clock.SYSTEM, System.err);
      return () -> {
        StreamReport report = benchmark.run();
        print(out, report.text(), report.json());
        return report.succeeded() ? 0 : 1;
      };
    }
    if (ceiling) {
      CeilingComparison comparison =
          new CeilingComparison(settings, ceilingRounds, ceilingData, Clock.SYSTEM, System.err);
      return () -> {
        CeilingReport report = comparison.run();
        print(out, report.text(), report.json());
        return report.withinErrorBound() ? 0 : 1;
      };
    }
    Benchmark benchmark = new Benchmark(settings, Clock.SYSTEM, System.err);
    return () -> {
      BenchmarkReport report = benchmark.run();
      print(out, TextReport.render(report), JsonReport.render(report));
      return report.withinErrorBound() ? 0 : 1;
    };
  }

  private void print(PrintWriter out, String text, String asJson) throws IOException {
    out.print(json ? asJson : text);
    out.flush();
    if (jsonFile != null) {
      Files.writeString(jsonFile, asJson);
    }
  }

  /** If {@code --endpoint} is a DAX URL, returns it and puts the setup endpoint in its place. */
  private Optional<URI> takeDaxEndpoint(CommandSpec command) {
    OptionSpec option = command.findOption("--endpoint");
    String given = option.getValue();
    if (given == null || !given.matches("daxs?://.*")) {
      if (setupEndpoint != null) {
        throw new IllegalArgumentException("--setup-endpoint needs a DAX URL as --endpoint");
      }
      return Optional.empty();
    }
    if (ceiling || readStream || backupBucket != null) {
      throw new IllegalArgumentException("--ceiling, --read-stream and --backups need HTTP");
    }
    option.setValue(setupEndpoint);
    return Optional.of(URI.create(given));
  }

  private BenchmarkSettings read(CommandSpec command) {
    Optional<URI> dax = takeDaxEndpoint(command);
    Endpoint endpoint = server.read(dax.filter(url -> "daxs".equals(url.getScheme())).isPresent());
    BenchmarkSettings.Target target =
        new BenchmarkSettings.Target(
            endpoint.address(),
            endpoint.region(),
            endpoint.credentials(),
            table.read(),
            dax,
            endpoint.trust());
    return new BenchmarkSettings(
        target, workload.read(), pace.read(), indexLag, filling, maxErrorRatio);
  }
}
