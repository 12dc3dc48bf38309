package dev.partita.cli.bench;

import dev.partita.base.Clock;
import dev.partita.bench.BenchmarkSettings;
import dev.partita.bench.ycsb.YcsbBenchmark;
import dev.partita.bench.ycsb.YcsbReport;
import dev.partita.bench.ycsb.YcsbWorkload;
import dev.partita.cli.options.ServerOptions;
import dev.partita.client.Endpoint;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code partita bench ycsb}: YCSB's core workloads. */
@Command(
    name = "ycsb",
    description = "Runs YCSB's workloads A to F on a temporary table.",
    sortOptions = false,
    showDefaultValues = true)
public final class YcsbCommand extends BenchSubcommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Mixin private ServerOptions server;

  @Option(
      names = "--workloads",
      paramLabel = "LETTER",
      split = ",",
      description = "Default: all, in the order A, B, C, F, D, E.")
  private @Nullable Set<YcsbWorkload> workloads;

  @Option(names = "--records", paramLabel = "N", description = "Loaded first; 1 KB each.")
  private long records = 100_000;

  @Option(names = "--consistent-read", description = "Strongly consistent reads and scans.")
  private boolean consistentRead;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description = "Operations per second (open loop). Default: a closed loop.")
  private @Nullable Double rate;

  @Option(names = "--connections", paramLabel = "N", description = "TCP connections.")
  private int connections = 64;

  @Option(names = "--threads", paramLabel = "N", description = "Event loops of the generator.")
  private int threads = 1;

  @Option(names = "--warm-up", paramLabel = "SECONDS", description = "Of each workload.")
  private double warmUpSeconds = 5;

  @Option(names = "--duration", paramLabel = "SECONDS", description = "Of each workload.")
  private double durationSeconds = 20;

  /** Creates the command, with the variables that may name an endpoint and keys. */
  public YcsbCommand(Map<String, String> environment) {
    this.server = new ServerOptions(environment);
  }

  @Override
  Measurement prepare() {
    Endpoint endpoint = server.read();
    YcsbBenchmark benchmark =
        new YcsbBenchmark(
            endpoint,
            workloads == null ? EnumSet.allOf(YcsbWorkload.class) : workloads,
            records,
            consistentRead,
            new BenchmarkSettings.Pace(
                Optional.ofNullable(rate),
                connections,
                threads,
                seconds(warmUpSeconds),
                seconds(durationSeconds),
                TIMEOUT),
            Clock.SYSTEM,
            System.err);
    return () -> {
      System.err.println("partita bench: changes " + endpoint.address());
      YcsbReport report = benchmark.run();
      return new Result(report.text(), report.json(), report.withinErrorBound());
    };
  }
}
