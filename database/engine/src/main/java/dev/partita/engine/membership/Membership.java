package dev.partita.engine.membership;

import dev.partita.base.Formats;
import dev.partita.base.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a cluster and the placements of its groups, at one moment.
 *
 * @param nodes all that ever belonged to it, by id
 * @param placements by the number of the group; 0 is the metadata group, of which every node has a
 *     replica: its placement names those that vote
 * @param format the newest format that may be written, see {@link Formats}: every member reads it
 * @param statuses of the data groups that were added or drained, also of retired ones, which have
 *     no placement. A single server has statuses but no nodes or placements
 */
public record Membership(
    Map<NodeId, ClusterNode> nodes,
    Map<Integer, Placement> placements,
    int format,
    Map<Integer, GroupStatus> statuses) {
  /** That of clusters that have stored none. */
  private static final int FIRST_FORMAT = 2;

  /** That of a node without a cluster, and of a cluster before it is founded. */
  public static final Membership NONE = new Membership(Map.of(), Map.of(), FIRST_FORMAT);

  /** Makes the maps immutable. */
  public Membership {
    nodes = Map.copyOf(nodes);
    placements = Map.copyOf(placements);
    statuses = Map.copyOf(statuses);
  }

  /** One whose groups are those that it was created with. */
  public Membership(
      Map<NodeId, ClusterNode> nodes, Map<Integer, Placement> placements, int format) {
    this(nodes, placements, format, Map.of());
  }

  /** With a node that is new or has changed. */
  public Membership with(ClusterNode node) {
    Map<NodeId, ClusterNode> changed = new TreeMap<>(nodes);
    changed.put(node.id(), node);
    return new Membership(changed, placements, format, statuses);
  }

  /** With the placement of a group. */
  public Membership with(int group, Placement placement) {
    Map<Integer, Placement> changed = new TreeMap<>(placements);
    changed.put(group, placement);
    return placedAs(changed);
  }

  /** With the status of a data group. A retired group loses its placement. */
  public Membership with(int group, GroupStatus status) {
    Map<Integer, GroupStatus> changed = new TreeMap<>(statuses);
    changed.put(group, status);
    Map<Integer, Placement> placed = new TreeMap<>(placements);
    if (status.state() == GroupStatus.State.RETIRED) {
      placed.remove(group);
    }
    return new Membership(nodes, placed, format, changed);
  }

  /** The status of a group that exists or existed. */
  public GroupStatus status(int group) {
    return statuses.getOrDefault(group, GroupStatus.INITIAL);
  }

  /** The state of a group that exists or existed. */
  public GroupStatus.State state(int group) {
    return status(group).state();
  }

  /**
   * The data groups that are not retired, in ascending order.
   *
   * @param initial how many the database was created with; 0 will do once they have placements
   */
  public List<Integer> groups(int initial) {
    Set<Integer> groups = new TreeSet<>(statuses.keySet());
    groups.addAll(placements.keySet());
    for (int group = 1; group <= initial; group++) {
      groups.add(group);
    }
    return groups.stream()
        .filter(group -> group > 0 && state(group) != GroupStatus.State.RETIRED)
        .toList();
  }

  /** The highest id that was ever given to a group, in a database created with {@code initial}. */
  public int lastGroup(int initial) {
    return statuses.keySet().stream().reduce(initial, Math::max);
  }

  /** With other placements. */
  Membership placedAs(Map<Integer, Placement> next) {
    return new Membership(nodes, next, format, statuses);
  }

  /** With another format, which every member must read. */
  public Membership writing(int next) {
    return new Membership(nodes, placements, next, statuses);
  }

  /** The nodes that belong to the cluster, ordered by id. */
  public Collection<ClusterNode> members() {
    return nodes.values().stream()
        .filter(ClusterNode::isMember)
        .sorted((left, right) -> left.id().text().compareTo(right.id().text()))
        .toList();
  }

  /** A node, whether it still belongs to the cluster or not; null if it never did. */
  public @Nullable ClusterNode find(NodeId id) {
    return nodes.get(id);
  }
}
