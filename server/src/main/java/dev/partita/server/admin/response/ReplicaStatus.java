package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Inline;
import dev.partita.json.JsonRecord.Name;
import dev.partita.json.JsonRecord.Unknown;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A replica in the status of its node.
 *
 * @param partitions null for the metadata group, and if damage prevents counting them
 * @param state of the group; only on a single server
 * @param fault why the replica is out of service
 * @param timeAheadMillis how far the group's time is ahead of the node's clock; null unless that is
 *     more than working clocks explain
 * @param damagedFiles data files that failed to be read since the start; null if there is none
 * @param divergence why the replica is halted, or differs from others without a majority
 * @param copy null unless the replica fetches a snapshot
 */
public record ReplicaStatus(
    long group,
    @Nullable Long partitions,
    @Nullable Long waitingBytes,
    @Nullable String state,
    @Inline Replication replication,
    @Nullable String fault,
    @Name("TimeAheadMilliseconds") @Nullable Long timeAheadMillis,
    @Nullable Long damagedFiles,
    @Nullable String divergence,
    @Nullable Copy copy,
    @Unknown Map<String, Object> unknown)
    implements JsonRecord {

  /** A fault that prevents counting the partitions is written in their place. */
  @Override
  public Map<String, Object> toTree() {
    Map<String, Object> tree = new LinkedHashMap<>(Map.of("Group", group));
    if (group != 0 && partitions == null && fault != null) {
      tree.put("Fault", fault);
    }
    tree.putAll(JsonRecord.super.toTree());
    return tree;
  }

  /**
   * The current pass of a snapshot.
   *
   * @param secondsLeft null until a rate is known
   * @param obstacle why it was not started
   */
  public record Copy(
      String source,
      long bytesCopied,
      long bytesTotal,
      @Nullable Long secondsLeft,
      @Nullable String obstacle)
      implements JsonRecord {}

  /**
   * The members that only a cluster reports. A node of format 2 reports no lag or repairs.
   *
   * @param leader the leader that this node knows of; empty if it knows none
   * @param entry the last applied entry of the log
   * @param votes whether the replica counts towards a quorum
   */
  public record Replication(
      @Nullable String leader,
      @Nullable Long entry,
      @Nullable Boolean votes,
      @Nullable Long voterCount,
      @Name("BehindMilliseconds") @Nullable Long behindMillis,
      @Nullable Long repairs) {

    /** On a single server. */
    public static final Replication NONE = new Replication(null, null, null, null, null, null);
  }
}
