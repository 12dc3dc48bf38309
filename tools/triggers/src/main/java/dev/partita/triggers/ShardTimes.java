package dev.partita.triggers;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What is known about the times of a shard, by the server's clock. AWS refuses every position
 * before the trim point, even if no record follows it, so only these times tell whether unread
 * records were trimmed.
 *
 * @param existedAt the shard was opened at or before this time
 * @param currentAt no undelivered record is older than this
 */
record ShardTimes(Instant existedAt, Instant currentAt) {
  /** Streams keep records for 24 hours. The rest is a margin for clocks. */
  private static final Duration RETENTION = Duration.ofHours(24).minusMinutes(10);

  /** The identifiers of AWS and Partita contain the time of opening, in epoch milliseconds. */
  private static final Pattern ID = Pattern.compile("shardId-0*(\\d{13})-.+");

  /** The times of a shard that is current at this moment. */
  static ShardTimes at(Instant moment) {
    return new ShardTimes(moment, moment);
  }

  /** Combines two pieces of knowledge about one shard. */
  ShardTimes and(ShardTimes other) {
    return new ShardTimes(
        existedAt.isBefore(other.existedAt) ? existedAt : other.existedAt,
        currentAt.isAfter(other.currentAt) ? currentAt : other.currentAt);
  }

  /**
   * Whether all undelivered records still exist although the position was trimmed. A server that
   * trims a shard younger than the retention has another retention, so nothing can be concluded.
   */
  boolean excludeGap(String shardId, Instant now) {
    Instant horizon = now.minus(RETENTION);
    return isRecent(now)
        && (existedAt.isBefore(horizon) || openedAt(shardId).filter(horizon::isAfter).isPresent());
  }

  /** Whether the undelivered records are too young to have expired. */
  boolean isRecent(Instant now) {
    return currentAt.isAfter(now.minus(RETENTION));
  }

  private static Optional<Instant> openedAt(String shardId) {
    Matcher id = ID.matcher(shardId);
    return id.matches()
        ? Optional.of(Instant.ofEpochMilli(Long.parseLong(id.group(1))))
        : Optional.empty();
  }
}
