package dev.partita.cli;

import static dev.partita.cli.options.OptionRules.refuse;

import dev.partita.base.Clock;
import dev.partita.bench.Benchmark;
import dev.partita.bench.BenchmarkReport;
import dev.partita.bench.BenchmarkSettings;
import dev.partita.bench.JsonReport;
import dev.partita.bench.Operation;
import dev.partita.bench.StreamBenchmark;
import dev.partita.bench.StreamReport;
import dev.partita.bench.TextReport;
import dev.partita.bench.backup.BackupBenchmark;
import dev.partita.bench.backup.BackupReport;
import dev.partita.bench.ceiling.CeilingComparison;
import dev.partita.bench.ceiling.CeilingReport;
import dev.partita.bench.regions.ReplicaBenchmark;
import dev.partita.bench.regions.ReplicaReport;
import dev.partita.cli.bench.AccessBenchmark;
import dev.partita.cli.bench.AccessReport;
import dev.partita.cli.bench.AccountRatesCommand;
import dev.partita.cli.bench.CompareCommand;
import dev.partita.cli.bench.CostCommand;
import dev.partita.cli.bench.DrillCommand;
import dev.partita.cli.bench.EncryptionRatesCommand;
import dev.partita.cli.bench.MigrationRatesCommand;
import dev.partita.cli.bench.PoolsCommand;
import dev.partita.cli.bench.RestoreRatesCommand;
import dev.partita.cli.bench.TablesCommand;
import dev.partita.cli.bench.VectorsCommand;
import dev.partita.cli.bench.YcsbCommand;
import dev.partita.cli.options.AdminClient;
import dev.partita.cli.options.ServerOptions;
import dev.partita.cli.options.Surroundings;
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
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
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

  @Spec private @Nullable CommandSpec spec;

  @Mixin private ServerOptions server;

  @Option(
      names = "--setup-endpoint",
      paramLabel = "URL",
      description =
          "If --endpoint is a dax:// or daxs:// URL: the HTTP endpoint behind it, which creates the"
              + " table. Default: as for --endpoint.")
  private @Nullable String setupEndpoint;

  @Mixin private LoadOptions.Table table = new LoadOptions.Table();

  @Mixin private LoadOptions.Workload workload = new LoadOptions.Workload();

  @Mixin private LoadOptions.Pace pace = new LoadOptions.Pace();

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

  private BenchCommand(Map<String, String> environment) {
    this.server = new ServerOptions(environment);
  }

  /** The command and its subcommands; those of the laboratory only if its jar is installed. */
  static CommandLine create(Map<String, String> environment, Surroundings surroundings) {
    CommandLine bench = new CommandLine(new BenchCommand(environment));
    if (hasLaboratory()) {
      bench
          .addSubcommand(new CompareCommand(surroundings))
          .addSubcommand(new AccountRatesCommand(surroundings))
          .addSubcommand(new MigrationRatesCommand(surroundings))
          .addSubcommand(new VectorsCommand(surroundings))
          .addSubcommand(new CostCommand(surroundings))
          .addSubcommand(new PoolsCommand(surroundings))
          .addSubcommand(new TablesCommand(surroundings))
          .addSubcommand(new DrillCommand(surroundings))
          .addSubcommand(new RestoreRatesCommand())
          .addSubcommand(new EncryptionRatesCommand());
    }
    return bench.addSubcommand(new YcsbCommand(environment));
  }

  private static boolean hasLaboratory() {
    return BenchCommand.class.getResource("/dev/partita/bench/compare/Comparison.class") != null;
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
      refuseUnused(command.commandLine(), settings.workload().mix().weights().keySet());
      measurement = measurement(settings);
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

  private void refuseUnused(CommandLine command, Set<Operation> operations) {
    if (!ceiling) {
      refuse(command, "needs --ceiling", "--ceiling-rounds", "--ceiling-data");
    }
    if (backupBucket == null) {
      refuse(command, "needs --backups", "--data-size", "--backup-rounds");
    }
    if (replicaRegion == null) {
      refuse(command, "needs --replica", "--replica-endpoint");
    }
    if (backupBucket != null || replicaRegion != null) {
      refuse(command, "does not apply to the temporary tables of this measurement", "--table");
    }
    if (access) {
      refuse(
          command,
          "does not apply to the servers that --access starts",
          "--endpoint",
          "--region",
          "--profile",
          "--credentials",
          "--ca-cert",
          "--unsigned");
    } else {
      refuse(command, "needs --access", "--access-rounds");
    }
    if (readStream) {
      refuse(command, "does not apply to --read-stream", LoadOptions.generatorOptions());
    }
    workload.refuseUnused(
        command,
        operations,
        /* addsGets= */ access && !command.getParseResult().hasMatchedOption("--operation"));
  }

  private boolean measuresMore() {
    return ceiling || indexLag || readStream || backupBucket != null;
  }

  private Measurement measurement(BenchmarkSettings settings) {
    if (access) {
      return new Laboratory(settings).access();
    }
    if (replicaRegion != null) {
      return new Laboratory(settings).replica(replicaRegion);
    }
    if (backupBucket != null) {
      return new Laboratory(settings).backups(backupBucket);
    }
    if (readStream) {
      if (ceiling || indexLag) {
        throw new IllegalArgumentException("--read-stream measures nothing else in the same run");
      }
      StreamBenchmark benchmark = new StreamBenchmark(settings, Clock.SYSTEM, System.err);
      return () -> {
        StreamReport report = benchmark.run();
        return print(report.text(), report.json(), report.succeeded());
      };
    }
    if (ceiling) {
      return new Laboratory(settings).ceiling();
    }
    Benchmark benchmark = new Benchmark(settings, Clock.SYSTEM, System.err);
    return () -> {
      BenchmarkReport report = benchmark.run();
      return print(TextReport.render(report), JsonReport.render(report), report.withinErrorBound());
    };
  }

  /** Apart from the command, because picocli loads the types in all of a command's methods. */
  private final class Laboratory {
    private final BenchmarkSettings settings;

    Laboratory(BenchmarkSettings settings) {
      if (!hasLaboratory()) {
        throw new IllegalArgumentException("this measurement needs the jar partita-bench in lib");
      }
      this.settings = settings;
    }

    Measurement access() {
      ParseResult given = Objects.requireNonNull(spec).commandLine().getParseResult();
      if (replicaRegion != null || measuresMore()) {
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
        return print(report.text(), report.json(), report.withinErrorBound());
      };
    }

    Measurement replica(String region) {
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
        return print(report.text(), report.json(), true);
      };
    }

    Measurement backups(String bucket) {
      if (ceiling || indexLag || readStream) {
        throw new IllegalArgumentException("--backups measures nothing else in the same run");
      }
      BackupBenchmark benchmark =
          new BackupBenchmark(
              settings, bucket, dataMegabytes * 1_000_000L, backupRounds, Clock.SYSTEM, System.err);
      return () -> {
        BackupReport report = benchmark.run();
        return print(report.text(), report.json(), true);
      };
    }

    Measurement ceiling() {
      CeilingComparison comparison =
          new CeilingComparison(settings, ceilingRounds, ceilingData, Clock.SYSTEM, System.err);
      return () -> {
        CeilingReport report = comparison.run();
        return print(report.text(), report.json(), report.withinErrorBound());
      };
    }
  }

  private int print(String text, String asJson, boolean succeeded) throws IOException {
    PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
    out.print(json ? asJson : text);
    out.flush();
    if (jsonFile != null) {
      Files.writeString(jsonFile, asJson);
    }
    return succeeded ? 0 : 1;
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
