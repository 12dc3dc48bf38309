package dev.partita.cli.cluster;

import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.response.ClusterReport;
import dev.partita.server.admin.response.NodeStatus;
import dev.partita.server.admin.response.ReplicaStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Formats the snapshots that nodes are fetching. */
final class CopyText {
  private record Row(String node, long group, ReplicaStatus.Copy copy) {}

  private CopyText() {}

  private static List<Row> rows(List<ClusterReport.Member> nodes) {
    List<Row> rows = new ArrayList<>();
    for (ClusterReport.Member node : nodes) {
      NodeStatus status = node.status();
      for (ReplicaStatus replica : status == null ? List.<ReplicaStatus>of() : status.groups()) {
        if (replica.copy() != null) {
          rows.add(new Row(node.node(), replica.group(), replica.copy()));
        }
      }
    }
    return rows;
  }

  /** An empty line and a line for each copy; empty if there is none. */
  static String table(List<ClusterReport.Member> nodes) {
    List<List<String>> lines = new ArrayList<>();
    lines.add(List.of("copying group", "to", "from", "copied", "time left"));
    for (Row row : rows(nodes)) {
      lines.add(
          List.of(
              String.valueOf(row.group),
              Printable.line(row.node),
              Printable.line(row.copy.source()),
              MoveText.progress(row.copy.bytesCopied(), row.copy.bytesTotal()),
              row.copy.obstacle() == null ? time(row.copy.secondsLeft()) : "no disk space"));
    }
    return lines.size() == 1 ? "" : "\n" + Columns.of(lines, Set.of());
  }

  private static String time(@Nullable Long seconds) {
    if (seconds == null) {
      return "unknown";
    }
    return seconds < 120 ? seconds + " s" : Math.ceilDiv(seconds, 60) + " min";
  }

  /** The same for programs. */
  static List<Map<String, Object>> trees(List<ClusterReport.Member> nodes) {
    List<Map<String, Object>> trees = new ArrayList<>();
    for (Row row : rows(nodes)) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("Node", row.node);
      fields.put("Group", row.group);
      fields.putAll(row.copy.toTree());
      trees.add(fields);
    }
    return trees;
  }
}
