package dev.partita.bench.backup;

import dev.partita.base.Clock;
import dev.partita.bench.backup.EncryptionReport.Rates;
import dev.partita.client.ApiClient;
import dev.partita.client.Endpoint;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Restores the same incompressible table on two servers in turns, so that the noise of the machine
 * affects both. It leaves its table and backup, because the servers are temporary.
 */
public final class RestoreBenchmark {
  private static final String SOURCE = "source";

  private final long items;
  private final int itemBytes;
  private final int rounds;
  private final Clock clock;
  private final PrintStream progress;

  /** Throws {@link IllegalArgumentException} if a figure is out of range. */
  public RestoreBenchmark(
      long dataBytes, int itemBytes, int rounds, Clock clock, PrintStream progress) {
    if (itemBytes < 100 || itemBytes > 400_000) {
      throw new IllegalArgumentException("the item size must be 100 to 400000");
    }
    if (dataBytes < itemBytes || rounds < 1 || rounds > 100) {
      throw new IllegalArgumentException("the data size must be positive, and the rounds 1 to 100");
    }
    this.items = dataBytes / itemBytes;
    this.itemBytes = itemBytes;
    this.rounds = rounds;
    this.clock = clock;
    this.progress = progress;
  }

  private record Server(String name, BackupCalls calls, String backup) {}

  /** Round 0 warms both servers up, and is not reported. */
  public RestoreReport run(Endpoint withFolder, Endpoint withDelayedStore)
      throws IOException, InterruptedException {
    List<Server> servers =
        List.of(prepare("folder", withFolder), prepare("delayed", withDelayedStore));
    return new RestoreReport(
        items, itemBytes, alternate("round", servers, this::restore, RestoreReport.Round::new));
  }

  /** Compares backups and restores without and with a key. Round 0 is not reported. */
  public EncryptionReport compareEncryption(Endpoint withoutKey, Endpoint withKey)
      throws IOException, InterruptedException {
    List<Server> servers = List.of(prepare("plain", withoutKey), prepare("encrypted", withKey));
    // The backups come first, because restores leave compactions behind.
    return new EncryptionReport(
        items,
        itemBytes,
        alternate("backup", servers, (server, _) -> backUp(server), Rates::new),
        alternate("restore", servers, this::restore, Rates::new));
  }

  private interface Job {
    double megabytesPerSecond(Server server, int round) throws IOException, InterruptedException;
  }

  private <R> List<R> alternate(
      String name, List<Server> servers, Job job, BiFunction<Double, Double, R> result)
      throws IOException, InterruptedException {
    List<R> measured = new ArrayList<>();
    for (int round = 0; round <= rounds; round++) {
      double[] rates = new double[2];
      for (int turn = round; turn < round + 2; turn++) {
        rates[turn % 2] = job.megabytesPerSecond(servers.get(turn % 2), round);
      }
      progress.printf(
          Locale.ROOT,
          "%s %d: %s %.1f MB/s, %s %.1f MB/s%n",
          name,
          round,
          servers.get(0).name,
          rates[0],
          servers.get(1).name,
          rates[1]);
      measured.add(result.apply(rates[0], rates[1]));
    }
    return List.copyOf(measured.subList(1, rounds + 1));
  }

  private double backUp(Server server) throws IOException, InterruptedException {
    long start = clock.monotonicNanos();
    String arn = server.calls.backUp(SOURCE);
    long nanos = clock.monotonicNanos() - start;
    server.calls.send("DeleteBackup", Map.of("BackupArn", arn)).orThrow();
    return items * itemBytes * 1e3 / nanos;
  }

  private Server prepare(String name, Endpoint endpoint) throws IOException, InterruptedException {
    BackupCalls calls = new BackupCalls(new ApiClient(endpoint), clock);
    progress.println("writing " + items + " items");
    calls.create(SOURCE);
    new SampleData(itemBytes, 1, /* compressible= */ false).write(calls, SOURCE, items);
    return new Server(name, calls, calls.backUp(SOURCE));
  }

  /** Returns megabytes per second. */
  private double restore(Server server, int round) throws IOException, InterruptedException {
    long start = clock.monotonicNanos();
    String table = server.calls.restore(server.backup, "restored-" + round);
    long nanos = clock.monotonicNanos() - start;
    server.calls.verifyAndDelete(table, items);
    return items * itemBytes * 1e3 / nanos;
  }
}
