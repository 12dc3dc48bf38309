package dev.partita.server.admin;

import dev.partita.global.link.LinkState;
import dev.partita.global.link.RegionLinks;
import dev.partita.global.replication.ReplicaStatus;
import java.util.List;
import java.util.function.Function;

/**
 * The metrics of global tables. Every node reports its links; only the metadata leader has senders.
 */
record ReplicationMetrics(MetricsText text, RegionLinks links, List<ReplicaStatus> senders) {
  private static final String PREFIX = "partita_replication_";
  private static final double MILLIS_PER_SECOND = 1_000;

  void write() {
    link(
        "partita_region_link_up",
        "Whether this node is connected to another region: 1 yes, 0 no.",
        link -> link.connected() ? 1 : 0);
    link(
        "partita_region_clock_ahead_seconds",
        "How far the clock of another region is ahead; negative if it is behind.",
        link -> link.clockAheadMillis() / MILLIS_PER_SECOND);
    sender(
        "lag_seconds",
        "Age of the oldest write that another region has not acknowledged.",
        status -> status.lagMillis() / MILLIS_PER_SECOND);
    sender(
        "backlog_changes",
        "Change records retained for another region.",
        ReplicaStatus::backlogChanges);
    sender(
        "failing",
        "Whether the last attempt to replicate failed: 1 yes, 0 no.",
        status -> status.state() == ReplicaStatus.State.FAILING ? 1 : 0);
    sender("sent_items_total", "Items that another region acknowledged.", ReplicaStatus::sentItems);
    sender(
        "conflicts_total",
        "Writes that lost to a newer version in another region.",
        ReplicaStatus::conflicts);
    sender(
        "resyncs_total",
        "Table scans after a backlog overflowed or a replica was removed.",
        ReplicaStatus::resyncs);
    sender(
        "held_back_items_total",
        "Writes that another region deferred because this clock is ahead.",
        ReplicaStatus::heldBackItems);
  }

  private void link(String name, String help, Function<LinkState, Number> value) {
    text.gauge(name, help);
    for (String region : links.regions()) {
      text.sample(name, value.apply(links.state(region)), "from", links.region(), "to", region);
    }
  }

  private void sender(String suffix, String help, Function<ReplicaStatus, Number> value) {
    String name = PREFIX + suffix;
    text.begin(name, suffix.endsWith("_total") ? "counter" : "gauge", help);
    for (ReplicaStatus status : senders) {
      text.sample(
          name,
          value.apply(status),
          "table",
          status.table(),
          "from",
          links.region(),
          "to",
          status.region());
    }
  }
}
