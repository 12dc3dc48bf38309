package dev.partita.lab.cost;

import dev.partita.lab.harness.DeviceWrites;
import dev.partita.lab.harness.ProcessUse;
import dev.partita.lab.harness.ThreadTimes;
import dev.partita.load.BenchmarkReport;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * One measurement of a load.
 *
 * @param processorMicros of all servers, for each request
 * @param writtenKilobytes to the disk of the current directory, for each request and server
 */
record Turn(double processorMicros, double writtenKilobytes, BenchmarkReport report) {
  /**
   * Includes the work that outlasts the requests, such as indexes, archives and compactions.
   *
   * @throws IOException if a request fails
   */
  static Turn take(
      String name,
      List<ProcessHandle> servers,
      Subject.Load load,
      Duration duration,
      PrintStream progress)
      throws IOException, InterruptedException {
    awaitRest(servers);
    double bytesBefore = DeviceWrites.bytes(Path.of(""));
    ThreadTimes.Stopwatch time = new ThreadTimes.Stopwatch(servers);
    BenchmarkReport report = load.run(duration);
    if (report.failed() > 0 || report.succeeded() == 0) {
      throw new IOException(name + ": requests failed: " + report.errors());
    }
    awaitRest(servers);
    double bytes = (DeviceWrites.bytes(Path.of("")) - bytesBefore) / servers.size();
    double micros = time.nanosWithoutCompilers() / 1e3;
    Turn turn = new Turn(micros / report.succeeded(), bytes / 1e3 / report.succeeded(), report);
    progress.printf(
        Locale.ROOT,
        "%s: %.1f us, %.1f KB, %.0f/s, p99 %.2f ms%n",
        name,
        turn.processorMicros,
        turn.writtenKilobytes,
        report.throughput(),
        report.latency().p99() / 1e6);
    return turn;
  }

  private static void awaitRest(List<ProcessHandle> servers)
      throws IOException, InterruptedException {
    // The other nodes of a cluster rest with the first.
    if (!new ProcessUse(servers.getFirst()).awaitRest()) {
      throw new IOException("a server did not come to rest between measurements");
    }
  }
}
