package dev.partita.server.admin;

import dev.partita.server.admin.response.NodeStatus;
import dev.partita.server.admin.response.ReplicaStatus;
import dev.partita.server.health.ClusterVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Adds halted and disputed replicas to a verdict. Neither state ends without the operator. */
final class DivergenceVerdict {
  private DivergenceVerdict() {}

  static ClusterVerdict add(ClusterVerdict verdict, Collection<NodeStatus> nodes) {
    List<String> problems = new ArrayList<>(verdict.problems());
    boolean hasDiverged = false;
    for (NodeStatus node : nodes) {
      for (ReplicaStatus replica : node.groups()) {
        String reason = replica.divergence();
        if (reason != null) {
          hasDiverged = true;
          String subject =
              "group %d: the replica on %s ".formatted(replica.group(), node.place().node());
          // A halted replica is usually listed already, as fenced.
          if (problems.stream()
              .noneMatch(line -> line.startsWith(subject) && line.endsWith(reason))) {
            problems.add(subject + "may have diverged: " + reason);
          }
        }
      }
    }
    if (!hasDiverged) {
      return verdict;
    }
    String step =
        "start any stopped node and run 'partita cluster verify'; if a replica stays diverged, copy"
            + " its data directory and run 'partita cluster rebuild NODE GROUP --from NODE'";
    return verdict.verdict().equals("unavailable")
        ? new ClusterVerdict("unavailable", problems, step + ". After that: " + verdict.nextStep())
        : new ClusterVerdict("degraded", problems, step);
  }
}
