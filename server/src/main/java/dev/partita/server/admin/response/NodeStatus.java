package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.NUMBER;
import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;

import dev.partita.json.RecordCodec;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /_partita/status}, and what a node sends to the node that assembles a {@link
 * ClusterReport}.
 *
 * @param time in ISO 8601
 * @param clock null while the node trusts its clock
 * @param health null on a single server, and from a node that is too old to report it
 * @param activity of a single server
 * @param tables null if counting their items takes too long
 * @param leaderActivity only between the nodes of a cluster
 */
public record NodeStatus(
    String region,
    String time,
    long uptimeSeconds,
    String testControls,
    @Nullable ClockStatus clock,
    Place place,
    @Nullable NodeHealth health,
    List<ReplicaStatus> groups,
    Activity activity,
    @Nullable List<TableSummary> tables,
    @Nullable Activity leaderActivity,
    Map<String, Object> unknown) {
  public static final RecordCodec<NodeStatus> CODEC =
      new RecordCodec<>(json ->
          new NodeStatus(
              json.member("Region", TEXT, NodeStatus::region),
              json.member("Time", TEXT, NodeStatus::time),
              json.member("UptimeSeconds", NUMBER, NodeStatus::uptimeSeconds),
              json.member("TestControls", TEXT, NodeStatus::testControls),
              json.optional("Clock", ClockStatus.CODEC, NodeStatus::clock),
              json.inline(Place.CODEC, NodeStatus::place),
              json.optional("Health", NodeHealth.CODEC, NodeStatus::health),
              json.member("Groups", listOf(ReplicaStatus.CODEC), NodeStatus::groups),
              json.inline(Activity.CODEC, NodeStatus::activity),
              json.optional("Tables", listOf(TableSummary.CODEC), NodeStatus::tables),
              json.optional("Activity", Activity.CODEC, NodeStatus::leaderActivity),
              json.unknown(NodeStatus::unknown)));

  /** A copy with these tables. */
  public NodeStatus withTables(List<TableSummary> next) {
    return new NodeStatus(
        region,
        time,
        uptimeSeconds,
        testControls,
        clock,
        place,
        health,
        groups,
        activity,
        next,
        leaderActivity,
        unknown);
  }

  /** A copy with this activity of a cluster's metadata leader. */
  public NodeStatus withLeaderActivity(@Nullable Activity next) {
    return new NodeStatus(
        region,
        time,
        uptimeSeconds,
        testControls,
        clock,
        place,
        health,
        groups,
        activity,
        tables,
        next,
        unknown);
  }

  /**
   * The members that only a node of a cluster reports.
   *
   * @param endpoint where clients reach the node
   * @param newestFormat the newest format that it reads
   */
  public record Place(
      @Nullable String cluster,
      @Nullable String clusterId,
      @Nullable String node,
      @Nullable String zone,
      @Nullable String endpoint,
      @Nullable Long newestFormat) {
    static final RecordCodec<Place> CODEC =
        new RecordCodec<>(json ->
            new Place(
                json.optional("Cluster", TEXT, Place::cluster),
                json.optional("ClusterId", TEXT, Place::clusterId),
                json.optional("Node", TEXT, Place::node),
                json.optional("Zone", TEXT, Place::zone),
                json.optional("Endpoint", TEXT, Place::endpoint),
                json.optional("NewestFormat", NUMBER, Place::newestFormat)));

    /** Of a single server. */
    public static final Place NONE = new Place(null, null, null, null, null, null);
  }
}
