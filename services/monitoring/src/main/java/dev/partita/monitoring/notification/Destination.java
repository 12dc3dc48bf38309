package dev.partita.monitoring.notification;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A receiver of notifications. */
interface Destination {
  /**
   * Makes one attempt.
   *
   * @return null on success, otherwise the cause. API clients see it, so it contains no address,
   *     path or output
   */
  @Nullable String deliver(byte[] message, Duration timeout) throws InterruptedException;
}
