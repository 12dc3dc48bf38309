package dev.partita.engine.controlplane;

import dev.partita.engine.fairness.BackfillPace;
import java.time.Duration;

/**
 * The delays and intervals of a control plane.
 *
 * @param transitions how long tables and indexes stay CREATING, UPDATING and DELETING
 * @param timeToLiveInterval how long time to live of a table must be left alone after a change; an
 *     hour on AWS
 */
public record ControlPlaneSettings(
    TransitionDelay transitions, Duration timeToLiveInterval, BackfillPace backfills) {
  /** Settings with which backfills run at full speed. */
  public ControlPlaneSettings(TransitionDelay transitions, Duration timeToLiveInterval) {
    this(transitions, timeToLiveInterval, BackfillPace.UNLIMITED);
  }

  /** No delays except those that AWS imposes. */
  public static final ControlPlaneSettings DEFAULT =
      new ControlPlaneSettings(TransitionDelay.NONE, Duration.ofHours(1));
}
