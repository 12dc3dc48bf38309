package dev.partita.server.admin.response;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Unknown;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The moves in progress and the state of the balancer, which only the metadata leader knows.
 *
 * @param moves null unless the metadata leader reports
 * @param balancer also null on a single server
 * @param spaceShortage null unless disk space keeps replicas from where they should be
 */
public record Activity(
    @Nullable List<Move> moves,
    @Nullable String balancer,
    @Nullable String balancerDetail,
    @Nullable SpaceShortage spaceShortage,
    @Unknown Map<String, Object> unknown)
    implements JsonRecord {

  /** What any other node reports. */
  public static final Activity NONE = new Activity(null, null, null, null, Map.of());

  /** The groups that need a replica on another node; none if only the spread is uneven. */
  public record SpaceShortage(List<Long> groups) {}

  /** The moves; empty if none are reported. */
  public List<Move> movesInProgress() {
    return moves == null ? List.of() : moves;
  }
}
