package dev.partita.backup.pool;

import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/** Bytes of heap that threads take in the order of their arrival. Thread-safe. */
public final class HeapPermits {
  private final LongSupplier limit;
  private final int bytesMin;
  private final Permits free = new Permits();
  private int bytesMax;

  private static final class Permits extends Semaphore {
    private static final long serialVersionUID = 1;

    Permits() {
      super(0, /* fair= */ true);
    }

    void add(int count) {
      if (count < 0) {
        reducePermits(-count);
      } else {
        release(count);
      }
    }
  }

  /**
   * Permits whose total follows {@code limit}, which is read before each acquisition.
   *
   * @param bytesMin the least total; no acquisition may be larger
   */
  public HeapPermits(LongSupplier limit, int bytesMin) {
    this.limit = limit;
    this.bytesMin = bytesMin;
  }

  /** Waits until this many bytes are free, and takes them. */
  public void acquire(int bytes) throws InterruptedIOException {
    resize();
    try {
      free.acquire(bytes);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private synchronized void resize() {
    int before = bytesMax;
    bytesMax = Math.clamp(limit.getAsLong(), bytesMin, Integer.MAX_VALUE);
    free.add(bytesMax - before);
  }

  public void release(int bytes) {
    free.release(bytes);
  }
}
