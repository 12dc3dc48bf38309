package dev.partita.engine.ttl;

import java.time.Duration;

/**
 * How fast expired items are deleted.
 *
 * @param pollInterval how often expired items are looked for, and so how long they may outlive
 *     their time
 * @param pageItems deletes that are in flight at once, in each replication group
 * @param itemsPerSecondMax deletes in each replication group
 */
public record ExpirySettings(Duration pollInterval, int pageItems, int itemsPerSecondMax) {
  /** What a node uses. */
  public static final ExpirySettings DEFAULT =
      new ExpirySettings(Duration.ofSeconds(1), 200, 5_000);

  /** A copy with another poll interval. */
  public ExpirySettings withPollInterval(Duration interval) {
    return new ExpirySettings(interval, pageItems, itemsPerSecondMax);
  }
}
