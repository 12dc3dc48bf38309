package dev.partita.cli.bench;

import dev.partita.backup.encryption.KeyFile;
import dev.partita.base.Clock;
import dev.partita.bench.backup.EncryptionReport;
import dev.partita.bench.backup.RestoreBenchmark;
import dev.partita.bench.harness.ChildProcesses;
import dev.partita.bench.harness.ServerProcess;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code partita bench encryption}: what a key file costs backups and restores. */
@Command(
    name = "encryption",
    description =
        "Starts two servers, with data in the current directory, and compares backups and"
            + " restores without and with encryption.",
    sortOptions = false,
    showDefaultValues = true)
public final class EncryptionRatesCommand extends BenchSubcommand {
  @Option(names = "--data-size", paramLabel = "MB", description = "Of the table; incompressible.")
  private int dataMegabytes = 200;

  @Option(names = "--item-size", paramLabel = "BYTES", description = "Of each item.")
  private int itemBytes = 4_000;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Backups and restores on each server.")
  private int rounds = 5;

  /** Creates the command. */
  public EncryptionRatesCommand() {}

  @Override
  Measurement prepare() {
    RestoreBenchmark benchmark =
        new RestoreBenchmark(
            dataMegabytes * 1_000_000L, itemBytes, rounds, Clock.SYSTEM, System.err);
    return () -> measure(benchmark, System.err);
  }

  private static Result measure(RestoreBenchmark benchmark, PrintStream progress)
      throws IOException, InterruptedException {
    try (ChildProcesses servers = new ChildProcesses(Path.of(""), Clock.SYSTEM, progress)) {
      Path key = servers.directory().resolve("archive.key");
      KeyFile.create(key);
      String[] options = {"--archive-key-file=" + key, "--archive-reject-plain"};
      ServerProcess plain = ServerProcess.start(servers, "plain", Map.of());
      ServerProcess encrypted = ServerProcess.start(servers, "encrypted", Map.of(), options);
      EncryptionReport report = benchmark.compareEncryption(plain.endpoint(), encrypted.endpoint());
      return new Result(report.text(), report.json(), true);
    }
  }
}
