package dev.partita.server.admin.response;

import static dev.partita.json.JsonType.TEXT;
import static dev.partita.json.JsonType.listOf;

import dev.partita.json.RecordCodec;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The moves in progress and the state of the balancer, which only the metadata leader knows.
 *
 * @param moves null unless the metadata leader reports
 * @param balancer also null on a single server
 */
public record Activity(
    @Nullable List<Move> moves,
    @Nullable String balancer,
    @Nullable String balancerDetail,
    Map<String, Object> unknown) {
  public static final RecordCodec<Activity> CODEC =
      new RecordCodec<>(json ->
          new Activity(
              json.optional("Moves", listOf(Move.CODEC), Activity::moves),
              json.optional("Balancer", TEXT, Activity::balancer),
              json.optional("BalancerDetail", TEXT, Activity::balancerDetail),
              json.unknown(Activity::unknown)));

  /** What any other node reports. */
  public static final Activity NONE = new Activity(null, null, null, Map.of());

  /** The moves; empty if none are reported. */
  public List<Move> movesInProgress() {
    return moves == null ? List.of() : moves;
  }
}
