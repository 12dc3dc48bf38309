package dev.partita.server.memory;

import java.util.function.LongSupplier;

/**
 * Decides when to trim. A trim locks the allocator's arenas, and the returned pages fault when they
 * are reused, so it runs only near the limit, and only after growth that it could undo.
 */
final class TrimPolicy {
  /** The margin below the limit, which absorbs the growth between two checks. */
  private static final int MARGIN_SHARE = 16;

  private static final int GROWTH_SHARE = 32;

  private final long limitBytes;
  private final LongSupplier residentBytes;
  private final Runnable trim;

  /** The lowest resident memory since the last trim. */
  private long lowestBytes;

  TrimPolicy(long limitBytes, LongSupplier residentBytes, Runnable trim) {
    this.limitBytes = limitBytes;
    this.residentBytes = residentBytes;
    this.trim = trim;
  }

  /** Trims if that is due. */
  void check() {
    long resident = residentBytes.getAsLong();
    lowestBytes = Math.min(lowestBytes, resident);
    if (resident > limitBytes - limitBytes / MARGIN_SHARE
        && resident - lowestBytes > limitBytes / GROWTH_SHARE) {
      trim.run();
      lowestBytes = residentBytes.getAsLong();
    }
  }
}
