package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.FLAG;
import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;

import dev.partita.json.RecordCodec;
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
 */
public record ReplicaStatus(
    long group,
    @Nullable Long partitions,
    @Nullable Long waitingBytes,
    @Nullable String state,
    Replication replication,
    @Nullable String fault,
    @Nullable Long timeAheadMillis,
    @Nullable Long damagedFiles,
    @Nullable String divergence,
    Map<String, Object> unknown) {

  /** A replica that has not diverged. */
  public ReplicaStatus(
      long group,
      @Nullable Long partitions,
      @Nullable Long waitingBytes,
      @Nullable String state,
      Replication replication,
      @Nullable String fault,
      @Nullable Long timeAheadMillis,
      @Nullable Long damagedFiles,
      Map<String, Object> unknown) {
    this(
        group,
        partitions,
        waitingBytes,
        state,
        replication,
        fault,
        timeAheadMillis,
        damagedFiles,
        null,
        unknown);
  }

  /** A replica whose time is not ahead and that has no known damaged files. */
  public ReplicaStatus(
      long group,
      @Nullable Long partitions,
      @Nullable Long waitingBytes,
      @Nullable String state,
      Replication replication,
      @Nullable String fault,
      Map<String, Object> unknown) {
    this(group, partitions, waitingBytes, state, replication, fault, null, null, unknown);
  }

  public static final RecordCodec<ReplicaStatus> CODEC = new RecordCodec<>(ReplicaStatus::describe);

  private static ReplicaStatus describe(RecordCodec.Binding<ReplicaStatus> json) {
    long group = json.member("Group", NUMBER, ReplicaStatus::group);
    // A fault that prevents counting the partitions is written in their place.
    json.optional("Fault", TEXT, it -> it.group != 0 && it.partitions == null ? it.fault : null);
    return new ReplicaStatus(
        group,
        json.optional("Partitions", NUMBER, ReplicaStatus::partitions),
        json.optional("WaitingBytes", NUMBER, ReplicaStatus::waitingBytes),
        json.optional("State", TEXT, ReplicaStatus::state),
        json.inline(Replication.CODEC, ReplicaStatus::replication),
        json.optional("Fault", TEXT, ReplicaStatus::fault),
        json.optional("TimeAheadMilliseconds", NUMBER, ReplicaStatus::timeAheadMillis),
        json.optional("DamagedFiles", NUMBER, ReplicaStatus::damagedFiles),
        json.optional("Divergence", TEXT, ReplicaStatus::divergence),
        json.unknown(ReplicaStatus::unknown));
  }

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
      @Nullable Long behindMillis,
      @Nullable Long repairs) {
    static final RecordCodec<Replication> CODEC =
        new RecordCodec<>(json ->
            new Replication(
                json.optional("Leader", TEXT, Replication::leader),
                json.optional("Entry", NUMBER, Replication::entry),
                json.optional("Votes", FLAG, Replication::votes),
                json.optional("VoterCount", NUMBER, Replication::voterCount),
                json.optional("BehindMilliseconds", NUMBER, Replication::behindMillis),
                json.optional("Repairs", NUMBER, Replication::repairs)));

    /** On a single server. */
    public static final Replication NONE = new Replication(null, null, null, null, null, null);
  }
}
