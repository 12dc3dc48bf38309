package dev.partita.engine.task;

import dev.partita.replication.BrokenInvariants;
import dev.partita.replication.FatalErrorHandler;

/** Applies the rule of {@link BrokenInvariants} to loops that catch failures themselves. */
public final class Defects {
  private Defects() {}

  /** Whether {@code failure} must halt the node instead of being retried. */
  public static boolean isFatal(Throwable failure) {
    return BrokenInvariants.find(failure) != null;
  }

  /** Halts the process if {@code failure} is fatal. {@code work} names what failed, in the log. */
  public static void haltIfFatal(String work, Throwable failure) {
    BrokenInvariants.haltIfFound(work, failure, FatalErrorHandler.halting());
  }
}
