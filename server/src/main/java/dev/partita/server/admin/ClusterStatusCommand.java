package dev.partita.server.admin;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.server.cluster.NodeControl;
import dev.partita.server.health.ClusterVerdict;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** {@code GET /_partita/cluster}: the nodes of the cluster, each with what it says of itself. */
final class ClusterStatusCommand implements AdminCommand.Action {
  /** In the status that the metadata leader sends: its moves and the balancer's state. */
  private static final String ACTIVITY = "Activity";

  private final NodeParts parts;
  private final StatusCommand status;
  private final Supplier<Map<String, Object>> activity;
  private final NodeControl control;

  ClusterStatusCommand(
      NodeParts parts,
      StatusCommand status,
      Supplier<Map<String, Object>> activity,
      NodeControl control) {
    this.activity = activity;
    this.parts = parts;
    this.status = status;
    this.control = control;
    control.answerWith(
        () -> AdminJson.write(withActivity(status.status())),
        () -> AdminJson.write(withActivity(status.brief())));
  }

  private Map<String, Object> withActivity(Map<String, Object> own) {
    own.put(ACTIVITY, activity.get());
    return own;
  }

  @Override
  public void run(AdminParameters parameters, AdminReply reply) {
    Collection<ClusterNode> members = parts.catalog().membership().members();
    Map<NodeId, Map<String, Object>> answers = new TreeMap<>();
    AtomicInteger missing = new AtomicInteger(members.size());
    for (ClusterNode node : members) {
      Map<String, Object> answer = new LinkedHashMap<>();
      answer.put("Node", node.id().text());
      answer.put("Zone", node.zone());
      answer.put("State", node.state());
      answer.put("Address", node.host() + ":" + node.port());
      answer.put("ReplicasMax", node.replicasMax());
      answers.put(node.id(), answer);
    }
    for (Map.Entry<NodeId, Map<String, Object>> node : answers.entrySet()) {
      Map<String, Object> answer = node.getValue();
      if (parts.place() != null && node.getKey().text().equals(parts.place().node())) {
        answer.put("Status", withActivity(status.status()));
        end(missing, answers, reply);
      } else {
        control.ask(
            node.getKey(),
            json -> {
              if (json != null) {
                try {
                  answer.put("Status", AdminJson.read(json));
                } catch (AdminException malformed) {
                  // Of another version: as if it did not answer.
                }
              }
              end(missing, answers, reply);
            });
      }
    }
  }

  private void end(
      AtomicInteger missing, Map<NodeId, Map<String, Object>> answers, AdminReply reply) {
    if (missing.decrementAndGet() == 0) {
      Map<String, Object> answer = new LinkedHashMap<>();
      answer.put("Format", parts.catalog().format());
      answer.put("Nodes", answers.values());
      answer.put("Groups", GrowthRoutes.groupStates(parts.catalog()));
      Map<NodeId, Map<Integer, ClusterVerdict.Replica>> reports = new TreeMap<>();
      answers.forEach((node, fields) -> {
        if (fields.get("Status") instanceof Map<?, ?> reported) {
          reports.put(node, ReplicaAdmin.replicasOf(reported));
          if (reported.containsKey(ACTIVITY)
              && reported.remove(ACTIVITY) instanceof Map<?, ?> led) {
            led.forEach((name, value) -> answer.put(name.toString(), value));
          }
        }
      });
      ClusterVerdict verdict = ClusterVerdict.of(parts.catalog().membership(), reports);
      answer.put("Verdict", verdict.verdict());
      answer.put("Problems", verdict.problems());
      answer.put("NextStep", verdict.nextStep());
      reply.done(answer);
    }
  }
}
