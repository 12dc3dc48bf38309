package dev.partita.server.admin;

import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.DamagedFileException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code GET /_partita/status}: the state of the node, for people. */
final class StatusCommand implements AdminCommand.Action {
  private static final long MILLIS_PER_SECOND = 1_000;

  private final NodeParts parts;
  private final @Nullable ReplicaAdmin replicas;
  private final Supplier<Map<String, Object>> activity;

  StatusCommand(
      NodeParts parts, @Nullable ReplicaAdmin replicas, Supplier<Map<String, Object>> activity) {
    this.activity = activity;
    this.replicas = replicas;
    this.parts = parts;
  }

  @Override
  public void run(AdminParameters parameters, AdminReply reply) {
    reply.done(status());
  }

  /** The state of this node. */
  Map<String, Object> status() {
    Map<String, Object> status = brief();
    status.put(
        "Tables",
        ClosingReplicas.retry(
            () -> parts.catalog().tables().values().stream().map(this::of).toList()));
    return status;
  }

  /** The same without the tables. */
  Map<String, Object> brief() {
    return ClosingReplicas.retry(this::readBrief);
  }

  private Map<String, Object> readBrief() {
    long now = parts.clock().wallMillis();
    Map<String, Object> status = new LinkedHashMap<>();
    status.put("Region", parts.identity().region());
    status.put("Time", Instant.ofEpochMilli(now));
    status.put("UptimeSeconds", (now - parts.started()) / MILLIS_PER_SECOND);
    status.put("TestControls", parts.controls() == null ? "off" : "on");
    ClusterPlace place = parts.place();
    if (place == null) {
      status.put("Groups", parts.groups().all().stream().map(this::ofServer).toList());
      status.putAll(activity.get());
    } else {
      status.put("Cluster", place.cluster());
      if (replicas != null) {
        status.put("ClusterId", replicas.clusterId());
      }
      status.put("Node", place.node());
      status.put("Zone", place.zone());
      status.put("Endpoint", place.endpoint());
      status.put("NewestFormat", place.newestFormat());
      List<Map<String, Object>> groups = new ArrayList<>();
      groups.add(tables(place));
      parts.groups().all().forEach(group -> groups.add(ofCluster(group, place)));
      status.put("Groups", groups);
    }
    return status;
  }

  /** The group that holds the list of tables. */
  private Map<String, Object> tables(ClusterPlace place) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("Group", 0);
    String leader = parts.catalog().isLed() ? place.node() : parts.catalog().leaderHint();
    answer.put("Leader", leader == null ? "" : leader);
    answer.put("Entry", parts.catalog().version());
    describe(0, answer);
    return answer;
  }

  private Map<String, Object> ofServer(ReplicationGroup group) {
    Map<String, Object> answer = of(group);
    answer.put("State", parts.catalog().membership().state(group.id().value()));
    return answer;
  }

  private Map<String, Object> ofCluster(ReplicationGroup group, ClusterPlace place) {
    Map<String, Object> answer = of(group);
    String leader = group.isLeading() ? place.node() : group.leaderHint();
    answer.put("Leader", leader == null ? "" : leader);
    answer.put("Entry", group.lastEntry());
    describe(group.id().value(), answer);
    return answer;
  }

  private void describe(int group, Map<String, Object> answer) {
    if (replicas != null) {
      replicas.describe(group, answer);
    }
  }

  private static Map<String, Object> of(ReplicationGroup group) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("Group", group.id().value());
    try {
      // A partition that was split or moved stays for a while, without keys.
      answer.put(
          "Partitions",
          (int) group.partitions().stream().filter(one -> !one.range().isEmpty()).count());
    } catch (DamagedFileException damage) {
      answer.put("Fault", String.valueOf(damage.getMessage()));
    }
    answer.put("WaitingBytes", group.waitingBytes());
    return answer;
  }

  private Map<String, Object> of(TableDescriptor table) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("TableName", table.name());
    answer.put("TableStatus", table.status());
    TableFigures figures;
    try {
      figures = TableFigures.of(table, parts, _ -> true);
    } catch (DamagedFileException reportedWithItsGroup) {
      return answer;
    }
    answer.put("Items", figures.items());
    answer.put("ItemBytes", figures.itemBytes());
    List<PropagatedIndex> indexes = table.derived().propagatedIndexes();
    if (!indexes.isEmpty()) {
      Map<String, Object> statuses = new LinkedHashMap<>();
      indexes.forEach(index -> statuses.put(index.name(), index.status()));
      answer.put("GlobalIndexes", statuses);
      answer.put("IndexLagChanges", figures.changes().indexLag());
    }
    return answer;
  }
}
