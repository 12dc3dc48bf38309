package dev.partita.backup.pool;

import java.io.InterruptedIOException;
import java.util.function.LongSupplier;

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

  private final HeapPermits all;

  /** Leaves a step to uploads of changes, so that a slow scan cannot stop them. */
  private final HeapPermits maintenance;

  /** A budget of a quarter of the heap. */
  public HeapBudget() {
    this(() -> Runtime.getRuntime().maxMemory() / 4);
  }

  /**
   * A budget that follows {@code bytesMax}. An upload and a scan of the largest size always fit.
   */
  public HeapBudget(LongSupplier bytesMax) {
    int bytesMin = STEP_BYTES_MAX + SPARE_BYTES;
    this.all = new HeapPermits(bytesMax, STEP_BYTES_MAX + bytesMin);
    this.maintenance = new HeapPermits(() -> bytesMax.getAsLong() - STEP_BYTES_MAX, bytesMin);
  }

  /** Waits for the share of a step that uploads changes. */
  public Share reserve() throws InterruptedIOException {
    all.acquire(STEP_BYTES_MAX);
    return new Share(/* isMaintenance= */ false);
  }

  /** Waits for the share of a scan or merge, which may take seconds. */
  public Share reserveForMaintenance() throws InterruptedIOException {
    maintenance.acquire(STEP_BYTES_MAX);
    try {
      all.acquire(STEP_BYTES_MAX);
    } catch (InterruptedIOException interrupted) {
      maintenance.release(STEP_BYTES_MAX);
      throw interrupted;
    }
    return new Share(/* isMaintenance= */ true);
  }

  /** The share of one step. */
  public final class Share implements AutoCloseable {
    private final boolean isMaintenance;
    private int held = STEP_BYTES_MAX;

    private Share(boolean isMaintenance) {
      this.isMaintenance = isMaintenance;
    }

    /** Keeps only what rows of this size need. */
    public void shrinkTo(long rowBytes) {
      keep((int) Math.min(held, STEP_BYTES_MIN + COPIES * rowBytes));
    }

    private void keep(int kept) {
      all.release(held - kept);
      if (isMaintenance) {
        maintenance.release(held - kept);
      }
      held = kept;
    }

    @Override
    public void close() {
      keep(0);
    }
  }
}
