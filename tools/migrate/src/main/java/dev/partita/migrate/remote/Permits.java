package dev.partita.migrate.remote;

import java.util.concurrent.Semaphore;

/**
 * Limits the memory and the concurrent requests of all tables together. They are taken in the order
 * of the components.
 *
 * @param pages of a scan or of the spool
 * @param lookups responses of BatchGetItem
 * @param writes requests to the target
 */
public record Permits(int parallel, Semaphore pages, Semaphore lookups, Semaphore writes) {
  private static final long HEAP_PER_PAGE = 32 << 20;
  private static final long HEAP_PER_LOOKUP = 128 << 20;

  /**
   * Permits for this many concurrent requests, or for as many large responses as the heap holds.
   */
  public static Permits of(int parallel) {
    long heap = Runtime.getRuntime().maxMemory();
    return new Permits(
        parallel,
        new Semaphore(Math.clamp(heap / HEAP_PER_PAGE, 1, parallel), true),
        new Semaphore(Math.clamp(heap / HEAP_PER_LOOKUP, 1, parallel), true),
        new Semaphore(parallel, true));
  }
}
