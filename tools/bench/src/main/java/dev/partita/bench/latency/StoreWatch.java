package dev.partita.bench.latency;

import dev.partita.bench.harness.ServerPages;
import java.io.IOException;

/** Samples a server's storage metrics and memory while it is loaded. */
final class StoreWatch {
  private static final long SAMPLE_MILLIS = 200;

  private final Parallel<Summary> sampling;
  private volatile boolean isStopped;

  /**
   * What the samples showed. A figure that the server or the system lacks is NaN.
   *
   * @param stallSeconds how long the store slowed down or stopped writes
   * @param pendingBytes the mean of the bytes that wait for compaction
   * @param residentBytes the mean of the process's resident memory
   */
  record Summary(double stallSeconds, double pendingBytes, double residentBytes) {}

  StoreWatch(Server server) {
    this.sampling = new Parallel<>(() -> sample(server));
  }

  private Summary sample(Server server) throws IOException, InterruptedException {
    double stalled = 0;
    double pending = 0;
    double resident = 0;
    int samples = 0;
    long before = server.clock.monotonicNanos();
    do {
      Thread.sleep(SAMPLE_MILLIS);
      ServerPages.Metrics metrics = ServerPages.metrics(server.address);
      long now = server.clock.monotonicNanos();
      // Older builds have this gauge, but no counter of the time.
      double stall = metrics.sum("partita_group_stall").orElse(Double.NaN);
      stalled += Math.signum(stall) * (now - before) / 1e9;
      before = now;
      pending += metrics.sum("partita_group_pending_compaction_bytes").orElse(Double.NaN);
      resident += server.use.residentBytes();
      samples++;
    } while (!isStopped);
    return new Summary(stalled, pending / samples, resident / samples);
  }

  Summary end() throws IOException, InterruptedException {
    isStopped = true;
    return sampling.join();
  }
}
