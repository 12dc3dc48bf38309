package dev.partita.engine.fairness;

import java.util.function.BooleanSupplier;

/**
 * Slows the backfill of large items while clients send short requests. At full speed, each of its
 * commands would occupy the writer for milliseconds, and its rows would fill the write buffers
 * faster than they are flushed, which stops all writes of the group.
 *
 * @param expectsShortRequests whether such requests are about
 * @param processors of a node; each adds a megabyte a second
 */
public record BackfillPace(BooleanSupplier expectsShortRequests, int processors) {
  /** Never slows a backfill. */
  public static final BackfillPace UNLIMITED = new BackfillPace(() -> false, 1);

  private static final long CHUNK_BYTES = 1 << 20;
  private static final long PACED_CHUNK_BYTES = 32 << 10;

  /** Smaller items are limited by the writer's time for each item, not by their bytes. */
  private static final long FREE_BYTES_PER_ITEM = 512;

  private static final long BYTES_PER_MILLISECOND = 1 << 10;

  /** The size at which the next chunk ends. */
  public long chunkBytes() {
    return expectsShortRequests.getAsBoolean() ? PACED_CHUNK_BYTES : CHUNK_BYTES;
  }

  /** How long to wait after sending a chunk. */
  public long pauseMillis(int items, long itemBytes) {
    long charged = itemBytes - items * FREE_BYTES_PER_ITEM;
    return charged > 0 && expectsShortRequests.getAsBoolean()
        ? charged / (BYTES_PER_MILLISECOND * processors)
        : 0;
  }
}
