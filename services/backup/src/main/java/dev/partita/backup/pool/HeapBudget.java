package dev.partita.backup.pool;

import java.io.InterruptedIOException;
import java.util.concurrent.Semaphore;

/**
 * Bounds the heap of steps that upload rows. A step reserves the most that it can need, and returns
 * the rest once it knows its size, so many small uploads run beside a few large ones. Thread-safe.
 */
public final class HeapBudget {
  /** The rows of one run, and the buffers of its file. */
  private static final int STEP_BYTES_MAX = 20 << 20;

  /** What small steps can hold without excluding a large one. */
  private static final int SPARE_BYTES = STEP_BYTES_MAX / 4;

  /** A manifest and a request. */
  private static final int STEP_BYTES_MIN = 64 << 10;

  /** Rows, their block, its file, and the encrypted copy. */
  private static final int COPIES = 4;

  private final Semaphore bytes;

  /** A budget for this many steps of the largest size. */
  public HeapBudget(int steps) {
    long total = (long) steps * STEP_BYTES_MAX + SPARE_BYTES;
    this.bytes = new Semaphore(Math.clamp(total, 0, Integer.MAX_VALUE), /* fair= */ true);
  }

  /** Waits for the share of a step. */
  public Share reserve() throws InterruptedIOException {
    try {
      bytes.acquire(STEP_BYTES_MAX);
      return new Share();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** The share of one step. */
  public final class Share implements AutoCloseable {
    private int held = STEP_BYTES_MAX;

    private Share() {}

    /** Keeps only what rows of this size need. */
    public void shrinkTo(long rowBytes) {
      keep((int) Math.min(held, STEP_BYTES_MIN + COPIES * rowBytes));
    }

    private void keep(int kept) {
      bytes.release(held - kept);
      held = kept;
    }

    @Override
    public void close() {
      keep(0);
    }
  }
}
