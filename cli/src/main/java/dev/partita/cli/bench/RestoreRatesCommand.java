package dev.partita.cli.bench;

import dev.partita.base.Clock;
import dev.partita.bench.backup.DelayedStore;
import dev.partita.bench.backup.RestoreBenchmark;
import dev.partita.bench.backup.RestoreReport;
import dev.partita.bench.harness.ChildProcesses;
import dev.partita.bench.harness.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita bench restore}: what the latency of an object store costs a restore. */
@Command(
    name = "restore",
    description =
        "Starts two servers, with data in the current directory, and compares restores from a"
            + " folder and from a simulated S3 store with latency.",
    sortOptions = false,
    showDefaultValues = true)
public final class RestoreRatesCommand extends BenchSubcommand {
  /** The simulated store must not receive the user's credentials. */
  private static final Map<String, String> CREDENTIALS =
      Map.of(
          "AWS_ACCESS_KEY_ID", "bench",
          "AWS_SECRET_ACCESS_KEY", "bench",
          "AWS_EC2_METADATA_DISABLED", "true");

  @Option(names = "--latency", paramLabel = "MS", description = "Of each request to the store.")
  private int latencyMillis = 30;

  @Option(names = "--data-size", paramLabel = "MB", description = "Of the table; incompressible.")
  private int dataMegabytes = 200;

  @Option(names = "--item-size", paramLabel = "BYTES", description = "Of each item.")
  private int itemBytes = 4_000;

  @Option(names = "--rounds", paramLabel = "N", description = "Restores from each store.")
  private int rounds = 5;

  /** Creates the command. */
  public RestoreRatesCommand() {}

  @Override
  Measurement prepare() {
    if (latencyMillis < 0 || latencyMillis > 10_000) {
      throw new IllegalArgumentException("the latency must be 0 to 10000");
    }
    RestoreBenchmark benchmark =
        new RestoreBenchmark(
            dataMegabytes * 1_000_000L, itemBytes, rounds, Clock.SYSTEM, System.err);
    return () -> measure(benchmark, System.err);
  }

  private Result measure(RestoreBenchmark benchmark, PrintStream progress)
      throws IOException, InterruptedException {
    try (ChildProcesses servers = new ChildProcesses(Path.of(""), Clock.SYSTEM, progress);
        DelayedStore store =
            new DelayedStore(
                Files.createDirectory(servers.directory().resolve("store")),
                Duration.ofMillis(latencyMillis))) {
      ServerProcess folder = ServerProcess.start(servers, "folder", Map.of());
      ServerProcess delayed =
          ServerProcess.start(
              servers, "delayed", CREDENTIALS, "--object-store=" + store.endpoint());
      RestoreReport report = benchmark.run(folder.endpoint(), delayed.endpoint());
      return new Result(report.text(), report.json(), true);
    }
  }
}
