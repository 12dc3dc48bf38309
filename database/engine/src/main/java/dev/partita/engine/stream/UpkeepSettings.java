package dev.partita.engine.stream;

import java.time.Duration;

/**
 * How change logs are kept up.
 *
 * @param pollInterval from one round to the next: work may be late by this much
 * @param retention how long a stream keeps a record, and a disabled stream all that it has
 * @param shardLifetime how long records are added to a shard before its child takes over
 * @param feedBytesMax unconfirmed changes of a partition beyond which a subscription breaks
 */
public record UpkeepSettings(
    Duration pollInterval, Duration retention, Duration shardLifetime, long feedBytesMax) {
  /**
   * As on AWS.
   *
   * <p>Source: AWS developer guide, "Change data capture for DynamoDB Streams".
   */
  public static final UpkeepSettings DEFAULT =
      new UpkeepSettings(Duration.ofSeconds(1), Duration.ofHours(24), Duration.ofHours(4));

  /** Settings with the default limit for subscriptions, 1 GiB. */
  public UpkeepSettings(Duration pollInterval, Duration retention, Duration shardLifetime) {
    this(pollInterval, retention, shardLifetime, 1L << 30);
  }

  /** A copy with another limit for subscriptions. */
  public UpkeepSettings withFeedBytesMax(long bytes) {
    return new UpkeepSettings(pollInterval, retention, shardLifetime, bytes);
  }

  /** A copy with another lifetime of shards. */
  public UpkeepSettings withShardLifetime(Duration lifetime) {
    return new UpkeepSettings(pollInterval, retention, lifetime, feedBytesMax);
  }
}
