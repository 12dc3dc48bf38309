package dev.partita.engine.placement;

import java.time.Duration;

/**
 * When replicas move.
 *
 * @param interval between two looks
 * @param replaceAfter how long a node may be out of reach before others take its replicas
 * @param calm how long the node that should lead a group has to be there before it is handed over
 */
public record PlacementSettings(Duration interval, Duration replaceAfter, Duration calm) {
  /** Those of a cluster on several machines. */
  public static final PlacementSettings DEFAULT =
      new PlacementSettings(Duration.ofSeconds(1), Duration.ofMinutes(10), Duration.ofSeconds(60));

  /** With another time after which a node is replaced. */
  public PlacementSettings replacingAfter(Duration time) {
    return new PlacementSettings(interval, time, calm);
  }

  /** With a handover that waits no longer than {@code time}. */
  public PlacementSettings calmAtMost(Duration time) {
    return new PlacementSettings(interval, replaceAfter, time.compareTo(calm) < 0 ? time : calm);
  }
}
