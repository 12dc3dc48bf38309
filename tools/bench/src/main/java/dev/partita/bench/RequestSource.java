package dev.partita.bench;

import org.jspecify.annotations.Nullable;

/** Supplies the requests to send. Used by one event loop. */
interface RequestSource {

  /**
   * Fills {@code slot} with the next request.
   *
   * @return false if there is none
   */
  boolean next(PlannedRequest slot);

  /** Whether there are no more requests, unless one in flight fails. */
  boolean isExhausted();

  /** Reports that a request of this source succeeded (no error) or failed. */
  void answered(PlannedRequest request, @Nullable String error);
}
