package dev.partita.cli.cluster;

import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.ClusterReport;
import dev.partita.server.admin.response.NodeHealth;
import dev.partita.server.admin.response.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Each node's readiness, links and certificates in {@code partita cluster status}. */
final class HealthText {
  private static final String UNKNOWN = "unknown";

  private HealthText() {}

  /** Begins with an empty line; empty if no node reports its health. */
  static String table(List<ClusterReport.Member> nodes) {
    if (nodes.stream().allMatch(node -> healthOf(node) == null)) {
      return "";
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("node", "ready", "cannot reach", "certificates, days left"));
    nodes.forEach(node -> rows.add(row(node.node(), healthOf(node))));
    return "\n" + Columns.of(rows, Set.of());
  }

  private static @Nullable NodeHealth healthOf(ClusterReport.Member node) {
    NodeStatus status = node.status();
    return status == null ? null : status.health();
  }

  private static List<String> row(String node, @Nullable NodeHealth health) {
    if (health == null) {
      return List.of(node, UNKNOWN, UNKNOWN, UNKNOWN);
    }
    return List.of(
        node,
        health.notReady() == null ? "yes" : Printable.line("no: " + health.notReady()),
        list(health.brokenLinks().stream().map(link -> link.to() + " (" + link.port() + ")")),
        list(health.certificates().stream().map(each -> each.use() + " " + each.daysLeft())));
  }

  private static String list(Stream<String> entries) {
    String text = entries.collect(Collectors.joining(", "));
    return text.isEmpty() ? "none" : Printable.line(text);
  }
}
