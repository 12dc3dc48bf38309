package dev.partita.engine.controlplane;

import java.time.Duration;

/** How long tables and indexes stay CREATING, UPDATING and DELETING at least. */
@FunctionalInterface
public interface TransitionDelay {
  /** No longer than needed. */
  TransitionDelay NONE = _ -> Duration.ZERO;

  /** The delay of a table, which may not exist yet. */
  Duration of(String tableName);
}
