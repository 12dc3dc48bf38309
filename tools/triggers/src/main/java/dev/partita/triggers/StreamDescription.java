package dev.partita.triggers;

import java.util.List;
import java.util.Optional;

/**
 * A stream as returned by all pages of DescribeStream.
 *
 * @param status ENABLING, ENABLED, DISABLING or DISABLED
 * @param shards the shards that are not trimmed yet
 */
record StreamDescription(String status, List<Shard> shards) {

  /**
   * A shard.
   *
   * @param id unique within the stream
   * @param parentId the shard with the changes before this one's; may be trimmed already
   * @param firstSequenceNumber of its first record, which may be trimmed or not written yet
   * @param closed whether it will get no more records
   */
  record Shard(
      String id, Optional<String> parentId, Optional<String> firstSequenceNumber, boolean closed) {}

  /** Whether the stream will get no more shards. */
  boolean disabled() {
    return status.equals("DISABLED");
  }
}
