package dev.partita.engine.fairness;

import java.util.function.IntSupplier;

/**
 * Slows backfills of large items and loads as far as clients' short requests need it. At full
 * speed, each of their commands occupies the writer for milliseconds. That delays few requests
 * under light traffic, so the brake grows with the square of their rate.
 *
 * @param shortRequestsPerSecond of all nodes together
 * @param processors of a node; under the full brake, each adds a megabyte a second
 */
public record BackfillPace(IntSupplier shortRequestsPerSecond, int processors) {
  /** Never slows a job. */
  public static final BackfillPace UNLIMITED = new BackfillPace(() -> 0, 1);

  /** From this rate of short requests on, the brake is fully applied. */
  public static final int BUSY_REQUESTS_PER_SECOND = 500;

  /** Work that cannot be slowed gradually gives way from this rate on. */
  private static final int LIGHT_REQUESTS_PER_SECOND = 100;

  private static final long CHUNK_BYTES = 1 << 20;
  private static final long PACED_CHUNK_BYTES = 32 << 10;

  /** Smaller items are limited by the writer's time for each item, not by their bytes. */
  private static final long FREE_BYTES_PER_ITEM = 512;

  private static final long BYTES_PER_MILLISECOND = 1 << 10;

  /** Whether there is more than light traffic. */
  public boolean isBusy() {
    return shortRequestsPerSecond.getAsInt() >= LIGHT_REQUESTS_PER_SECOND;
  }

  /** From 0 without requests to 1. */
  private double brake() {
    double share =
        Math.min(1, shortRequestsPerSecond.getAsInt() / (double) BUSY_REQUESTS_PER_SECOND);
    return share * share;
  }

  /** An amount in flight: {@code free} without requests, and {@code paced} under the full brake. */
  public long between(long free, long paced) {
    double brake = brake();
    return Math.round(1 / ((1 - brake) / free + brake / paced));
  }

  /** The size at which a backfill's next chunk ends. */
  public long chunkBytes() {
    return between(CHUNK_BYTES, PACED_CHUNK_BYTES);
  }

  /** How long a backfill waits after sending a chunk. */
  public long pauseMillis(int items, long itemBytes) {
    long charged = itemBytes - items * FREE_BYTES_PER_ITEM;
    return charged > 0 ? (long) (brake() * charged / (BYTES_PER_MILLISECOND * processors)) : 0;
  }
}
