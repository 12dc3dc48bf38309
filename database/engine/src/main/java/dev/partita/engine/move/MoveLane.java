package dev.partita.engine.move;

import dev.partita.base.NodeId;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One direction of one node. Each lane has its own bandwidth and its own limit of moves.
 *
 * @param node null on a single server
 */
public record MoveLane(@Nullable NodeId node, boolean isSending) {
  /** The lanes of a partition's move: out of the source's leader, into each target replica. */
  public static List<MoveLane> of(Membership membership, int source, int target) {
    Placement from = membership.placements().get(source);
    Placement to = membership.placements().get(target);
    if (from == null || to == null) {
      return List.of(new MoveLane(null, /* isSending= */ true));
    }
    List<MoveLane> lanes = new ArrayList<>();
    lanes.add(new MoveLane(from.nodes().getFirst(), /* isSending= */ true));
    to.nodes().forEach(node -> lanes.add(new MoveLane(node, /* isSending= */ false)));
    return lanes;
  }

  /** How many of the moves use each lane. */
  public static Map<MoveLane, Integer> count(Membership membership, List<MoveProgress> moves) {
    Map<MoveLane, Integer> counts = new HashMap<>();
    for (MoveProgress move : moves) {
      of(membership, move.source().value(), move.target().value())
          .forEach(lane -> counts.merge(lane, 1, Integer::sum));
    }
    return counts;
  }
}
