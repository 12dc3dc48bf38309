package dev.partita.cli.cluster;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Prints the plan or the result of {@code partita cluster recover}. */
final class RecoveryReport {
  private RecoveryReport() {}

  /** Returns the exit code: 0 if every group has a quorum now. */
  static int print(Map<String, Object> report, PrintWriter out) {
    List<Map<?, ?>> groups = ClusterStatus.objects(report.get("Groups"));
    if (groups.isEmpty()) {
      out.println("Every group has a quorum, or regains it by a repair: nothing to recover.");
      return 0;
    }
    boolean isApplied = Objects.equals(report.get("Applied"), true);
    groups.forEach(group -> print(group, isApplied, out));
    if (report.get("RemovedNodes") instanceof List<?> nodes && !nodes.isEmpty()) {
      out.println(
          (isApplied ? "Removed" : "Would remove")
              + " unreachable nodes "
              + nodes
              + ". They can rejoin only with an empty data directory.");
    }
    out.println(
        isApplied
            ? "Next: replace any lost nodes, then run 'partita admin check-index'."
            : "Nothing was changed. If the missing voters cannot return with their data, run this"
                + " command with --accept-data-loss.");
    return isApplied && groups.stream().allMatch(group -> group.containsKey("Survivor")) ? 0 : 1;
  }

  private static void print(Map<?, ?> group, boolean isApplied, PrintWriter out) {
    if (!group.containsKey("Survivor")) {
      out.printf(
          "group %s: no intact replica is reachable. Keep all files; 'partita admin salvage' copies"
              + " what is still readable%n",
          group.get("Group"));
      return;
    }
    out.printf(
        "group %s: %s from node %s at log entry %s; missing voters: %s%n",
        group.get("Group"),
        isApplied ? "continues" : "would continue",
        group.get("Survivor"),
        group.get("LastEntry"),
        group.get("MissingVoters"));
    out.println("  writes after " + group.get("LastWrite") + " may be lost");
    if (group.get("KnownLostEntries") instanceof Number lost && lost.longValue() > 0) {
      out.println("  a damaged replica had " + lost + " more log entries");
    }
  }
}
