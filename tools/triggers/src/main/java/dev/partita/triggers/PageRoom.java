package dev.partita.triggers;

import java.util.concurrent.Semaphore;

/**
 * The memory of one shard's page, within a limit that shards share. It is taken when the size of
 * the response is known, so a slow or failing request holds none. Used by one thread.
 */
final class PageRoom {
  private static final int UNIT_BYTES = 1024;

  /** A page is held as the response, as records and as what the handler makes of them. */
  private static final int COPIES = 3;

  private static final int PAGE_UNITS_MAX = COPIES * StreamsClient.ANSWER_BYTES_MAX / UNIT_BYTES;

  private final Semaphore shared;
  private int units;

  PageRoom(Semaphore shared) {
    this.shared = shared;
  }

  /** A limit to share; one below the largest page counts as that page. */
  static Semaphore limit(long bytes) {
    return new Semaphore(Math.clamp(bytes / UNIT_BYTES, PAGE_UNITS_MAX, Integer.MAX_VALUE), true);
  }

  /** Releases the last page and waits for room for a response of this size. */
  void take(long responseBytes) throws InterruptedException {
    release();
    int wanted = Math.clamp(COPIES * responseBytes / UNIT_BYTES, 0, PAGE_UNITS_MAX);
    if (wanted > 0) {
      shared.acquire(wanted);
      units = wanted;
    }
  }

  void release() {
    shared.release(units);
    units = 0;
  }
}
