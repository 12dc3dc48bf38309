package dev.partita.http;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Sends the responses to several connections of an event loop together. Alternating between a
 * handler and the kernel's send path keeps both out of the processor's caches, and wakes a client
 * once per response. A response waits only while the loop has other work. Not thread-safe.
 */
final class FlushBatch {
  /**
   * A response waits for at most this many reads, so that clients and the loop work in parallel.
   */
  static final int READS_MAX = 16;

  private final Executor eventLoop;
  private final Queue<Runnable> flushes = new ArrayDeque<>();
  private final Runnable endPass = this::endPass;
  private boolean isScheduled;
  private int reads;

  FlushBatch(Executor eventLoop) {
    this.eventLoop = eventLoop;
  }

  /** Runs {@code flush} with the batch; at the latest, after this pass over the sockets. */
  void add(Runnable flush) {
    flushes.add(flush);
    if (!isScheduled) {
      isScheduled = true;
      eventLoop.execute(endPass);
    }
  }

  /** Like {@link #add}, for a caller that ends its own pass with {@link #flush}. */
  void addUnscheduled(Runnable flush) {
    flushes.add(flush);
  }

  /** Called after each read of a connection. */
  void readEnded() {
    if (!flushes.isEmpty() && ++reads == READS_MAX) {
      flush();
    }
  }

  private void endPass() {
    isScheduled = false;
    flush();
  }

  void flush() {
    // A flush can resume a paused connection, which then adds another.
    while (!flushes.isEmpty()) {
      flushes.remove().run();
    }
    reads = 0;
  }
}
