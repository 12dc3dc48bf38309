package dev.partita.cli.cluster;

import dev.partita.cli.text.Columns;
import dev.partita.cli.text.Printable;
import dev.partita.server.admin.AdminException;
import dev.partita.server.admin.AdminJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the nodes of a cluster say of themselves, put together. */
final class ClusterStatus {
  private final List<NodeStatus> nodes = new ArrayList<>();
  private final long format;

  /** Empty if the node that was asked is too old to give one. */
  private final String verdict;

  private final List<?> problems;
  private final String nextStep;
  private final List<Map<?, ?>> moves;

  /** Null if the metadata leader does not report one. */
  private final @Nullable Object balancer;

  private final String balancerText;

  /** By group; empty if the node that was asked is too old to report them. */
  private final Map<Long, String> states = new TreeMap<>();

  /**
   * A node.
   *
   * @param state up, away, or draining
   * @param endpoint where clients reach it; empty if it does not answer
   * @param newestFormat the newest format that it reads; 0 if it does not answer
   * @param replicasMax how many replicas of data groups its memory allows; 0 if not known
   * @param replicas by group
   */
  private record NodeStatus(
      String name,
      String zone,
      String state,
      String endpoint,
      long newestFormat,
      long replicasMax,
      Map<Long, Replica> replicas) {}

  /**
   * A replica of a group.
   *
   * @param leader the node that leads, as far as this one knows; empty if it knows none
   * @param entry the last entry of the log that it has applied
   * @param votes whether it counts in majorities
   */
  private record Replica(String leader, long entry, long partitions, boolean votes) {}

  /**
   * Reads what a node reports of all of them.
   *
   * @param answer JSON, from the path {@code cluster} of the admin endpoint
   * @throws IOException if it is something else
   */
  ClusterStatus(String answer) throws IOException {
    Map<String, Object> cluster = parse(answer);
    format = number(cluster.get("Format"));
    verdict = Objects.toString(cluster.get("Verdict"), "");
    problems = cluster.get("Problems") instanceof List<?> list ? list : List.of();
    nextStep = Objects.toString(cluster.get("NextStep"), "");
    moves = objects(cluster.get("Moves"));
    balancer = cluster.get("Balancer");
    balancerText = balancer == null ? "" : "\n" + MoveText.balancer(cluster) + "\n";
    objects(cluster.get("Groups"))
        .forEach(
            group -> states.put(number(group.get("Group")), MoveText.word(group.get("State"))));
    for (Map<?, ?> node : objects(cluster.get("Nodes"))) {
      nodes.add(read(node));
    }
  }

  static Map<String, Object> parse(String answer) throws IOException {
    try {
      return AdminJson.read(answer.getBytes(StandardCharsets.UTF_8));
    } catch (AdminException malformed) {
      throw new IOException("malformed response: " + malformed.getMessage(), malformed);
    }
  }

  private static NodeStatus read(Map<?, ?> node) {
    boolean isDraining = "DRAINING".equals(node.get("State"));
    String name = String.valueOf(node.get("Node"));
    String zone = String.valueOf(node.get("Zone"));
    long replicasMax = number(node.get("ReplicasMax"));
    if (!(node.get("Status") instanceof Map<?, ?> status)) {
      return new NodeStatus(
          name, zone, isDraining ? "away, draining" : "away", "", 0, replicasMax, Map.of());
    }
    Map<Long, Replica> replicas = new TreeMap<>();
    for (Map<?, ?> group : objects(status.get("Groups"))) {
      replicas.put(
          number(group.get("Group")),
          new Replica(
              String.valueOf(group.get("Leader")),
              number(group.get("Entry")),
              number(group.get("Partitions")),
              !Boolean.FALSE.equals(group.get("Votes"))));
    }
    return new NodeStatus(
        name,
        zone,
        isDraining ? "draining" : "up",
        String.valueOf(status.get("Endpoint")),
        number(status.get("NewestFormat")),
        replicasMax,
        replicas);
  }

  static List<Map<?, ?>> objects(@Nullable Object list) {
    List<Map<?, ?>> objects = new ArrayList<>();
    if (list instanceof List<?> elements) {
      for (Object element : elements) {
        if (element instanceof Map<?, ?> object) {
          objects.add(object);
        }
      }
    }
    return objects;
  }

  static long number(@Nullable Object value) {
    return value instanceof Number number ? number.longValue() : 0;
  }

  /** How many replicas a node has; the one of the list of tables counts too. */
  int replicas(String node) {
    return nodes.stream()
        .filter(each -> each.name.equals(node))
        .mapToInt(each -> each.replicas.size())
        .sum();
  }

  /** The replica that is furthest, for each group. */
  private Map<Long, Long> ends() {
    Map<Long, Long> ends = new TreeMap<>();
    states.keySet().forEach(group -> ends.put(group, 0L));
    nodes.forEach(node ->
        node.replicas.forEach((group, replica) -> ends.merge(group, replica.entry, Math::max)));
    return ends;
  }

  /** A replica of a retired group may still be there for a moment. */
  private String state(long group) {
    return states.getOrDefault(group, group == 0 || states.isEmpty() ? "ready" : "retired");
  }

  /** The node that reports itself as the leader; empty if none does. */
  private String leader(long group) {
    return nodes.stream()
        .flatMap(node ->
            Stream.ofNullable(node.replicas.get(group))
                .filter(replica -> replica.leader.equals(node.name)))
        .max(Comparator.comparingLong(replica -> replica.entry))
        .map(Replica::leader)
        .orElse("");
  }

  /** The exit code of {@code --check}. */
  int exitCode() throws IOException {
    return switch (verdict) {
      case "healthy" -> 0;
      case "degraded" -> 3;
      case "unavailable" -> 4;
      default -> throw new IOException("this node reports no verdict; ask an upgraded one");
    };
  }

  private String verdictText() {
    StringBuilder text = new StringBuilder("\nverdict: " + verdict + "\n");
    problems.forEach(
        problem -> text.append("  ").append(Printable.line(problem.toString())).append('\n'));
    return verdict.isEmpty() ? "" : text + "next step: " + nextStep + "\n";
  }

  private long leads(NodeStatus node) {
    return ends().keySet().stream().filter(group -> leader(group).equals(node.name)).count();
  }

  /** A table for people, a line for each node and each group. */
  String text() {
    List<List<String>> table = new ArrayList<>();
    table.add(
        List.of(
            "node",
            "zone",
            "state",
            "replicas",
            "leads",
            "address for clients",
            "data replicas at most"));
    for (NodeStatus node : nodes) {
      table.add(
          List.of(
              node.name,
              node.zone,
              node.state,
              String.valueOf(node.replicas.size()),
              String.valueOf(leads(node)),
              node.endpoint,
              node.replicasMax == 0 ? "" : String.valueOf(node.replicasMax)));
    }
    List<List<String>> groups = new ArrayList<>();
    groups.add(List.of("group", "leader", "partitions", "replicas", "entries behind", "state"));
    ends()
        .forEach((group, end) -> {
          String leader = leader(group);
          groups.add(
              List.of(
                  group == 0 ? "tables" : group.toString(),
                  leader.isEmpty() ? "none" : leader,
                  group == 0 ? "" : String.valueOf(partitions(group)),
                  String.join(
                      " ",
                      nodes.stream()
                          .filter(node -> node.replicas.containsKey(group))
                          .map(node -> name(node, group))
                          .toList()),
                  leader.isEmpty() ? "unknown" : behind(group, end),
                  state(group)));
        });
    String text = Columns.of(table, Set.of()) + "\n" + Columns.of(groups, Set.of());
    if (!moves.isEmpty()) {
      text += "\n" + MoveText.table(moves);
    }
    text += balancerText;
    if (finalizeTo() > format) {
      text +=
          "\nAll nodes read format %d, and the cluster uses %d: call partita cluster finalize\n"
              .formatted(finalizeTo(), format);
    }
    return text + verdictText();
  }

  /** The newest format that all nodes read; 0 if some do not answer. */
  private long finalizeTo() {
    return nodes.stream().mapToLong(NodeStatus::newestFormat).min().orElse(0);
  }

  private static String name(NodeStatus node, long group) {
    return votes(node, group) ? node.name : "(" + node.name + ")";
  }

  private static boolean votes(NodeStatus node, long group) {
    Replica replica = node.replicas.get(group);
    return replica != null && replica.votes;
  }

  private long partitions(long group) {
    return nodes.stream()
        .map(node -> node.replicas.get(group))
        .mapToLong(replica -> replica == null ? 0 : replica.partitions)
        .max()
        .orElse(0);
  }

  private List<String> voters(long group) {
    return nodes.stream().filter(node -> votes(node, group)).map(NodeStatus::name).toList();
  }

  private String behind(long group, long end) {
    List<String> parts = new ArrayList<>();
    for (NodeStatus node : nodes) {
      Replica replica = node.replicas.get(group);
      if (replica != null && replica.entry < end) {
        parts.add(String.format(Locale.ROOT, "%s: %,d", node.name, end - replica.entry));
      }
    }
    return parts.isEmpty() ? "none" : String.join(", ", parts);
  }

  /** The same for programs. */
  String json() {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("Format", format);
    answer.put("FinalizeIsDue", finalizeTo() > format);
    answer.put(
        "Nodes",
        nodes.stream()
            .map(node -> {
              Map<String, Object> fields = new LinkedHashMap<>();
              fields.put("Node", node.name);
              fields.put("Zone", node.zone);
              fields.put("State", node.state);
              fields.put("Endpoint", node.endpoint);
              fields.put("ReplicasMax", node.replicasMax);
              return fields;
            })
            .toList());
    answer.put(
        "Groups",
        ends().keySet().stream()
            .map(group -> {
              Map<String, Object> fields = new LinkedHashMap<>();
              fields.put("Group", group);
              fields.put("Leader", leader(group));
              fields.put("Partitions", partitions(group));
              Map<String, Object> entries = new LinkedHashMap<>();
              nodes.forEach(node -> {
                Replica replica = node.replicas.get(group);
                if (replica != null) {
                  entries.put(node.name, replica.entry);
                }
              });
              fields.put("Entries", entries);
              fields.put("Voters", voters(group));
              fields.put("State", state(group));
              return fields;
            })
            .toList());
    answer.put("Moves", moves);
    if (balancer != null) {
      answer.put("Balancer", MoveText.word(balancer));
    }
    answer.put("Verdict", verdict);
    answer.put("Problems", problems);
    answer.put("NextStep", nextStep);
    return new String(AdminJson.write(answer), StandardCharsets.UTF_8);
  }
}
