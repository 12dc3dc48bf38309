package dev.partita.conformance.nemesis;

import dev.partita.conformance.ServerProcess;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Starves a process as a container's CPU quota does: it runs for 20 ms in every 100 ms. */
final class Throttle implements AutoCloseable {
  private static final long RUNNING_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long STOPPED_NANOS = TimeUnit.MILLISECONDS.toNanos(80);

  private final CompletableFuture<Void> cycles;
  private volatile boolean closed;

  Throttle(ServerProcess process) {
    cycles = CompletableFuture.runAsync(() -> run(process), Thread.ofPlatform()::start);
  }

  private void run(ServerProcess process) {
    while (!closed) {
      process.pause();
      LockSupport.parkNanos(STOPPED_NANOS);
      process.resume();
      LockSupport.parkNanos(RUNNING_NANOS);
    }
  }

  @Override
  public void close() {
    closed = true;
    cycles.join();
  }
}
