package dev.partita.server.clock;

import dev.partita.base.Clock;
import dev.partita.base.time.ClockState;
import dev.partita.base.time.ConfirmedClock;
import java.time.Duration;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Describes the state of a node's clock for the log and the status. */
public final class ClockProblems {
  /** Smaller differences are not worth an operator's attention. */
  private static final long NOTABLE_MILLIS = 1_000;

  private static final ClockState TRUSTED = new ClockState(0, ClockState.Pause.NONE, 0, 0);

  private ClockProblems() {}

  /** The state of a node's clock. A plain clock doubts nothing. */
  public static ClockState state(Clock clock) {
    return clock instanceof ConfirmedClock confirmed ? confirmed.state() : TRUSTED;
  }

  /** That the node does not follow the machine's clock; null if it does. */
  public static @Nullable String ignoredClock(ClockState state) {
    long ahead = state.machineAheadMillis();
    return Math.abs(ahead) <= NOTABLE_MILLIS
        ? null
        : "the machine's clock is "
            + text(Math.abs(ahead))
            + (ahead > 0 ? " ahead of" : " behind")
            + " the confirmed time and is not followed";
  }

  /** Why and how long deletion by age is paused; null if it is not. */
  public static @Nullable String pausedDeletion(ClockState state) {
    if (state.pause() == ClockState.Pause.STEP && state.stepMillis() <= NOTABLE_MILLIS) {
      return null;
    }
    String cause =
        switch (state.pause()) {
          case NONE -> null;
          case STEP -> "the clock stepped forward by " + text(state.stepMillis());
          case RESTART, HELD ->
              "the clock is " + text(state.stepMillis()) + " past the last known time";
          case NO_MAJORITY -> "no majority of the nodes has confirmed the time";
        };
    if (cause == null) {
      return null;
    }
    String subject = "deletion by age (time to live, stream records, backups) is ";
    return state.pause() == ClockState.Pause.HELD
        ? subject
            + "held because "
            + cause
            + ". Correct the clock, or if it is right, run 'partita admin confirm-clock'"
        : subject + "paused for " + text(state.resumesInMillis()) + " because " + cause;
  }

  /** Such as 40d, 1h30m or 5s. */
  private static String text(long millis) {
    Duration rounded = Duration.ofSeconds(Math.max(1, Math.round(millis / 1_000.0)));
    long days = rounded.toDays();
    Duration rest = rounded.minusDays(days);
    return (days > 0 ? days + "d" : "")
        + (rest.isZero() ? "" : rest.toString().substring("PT".length()).toLowerCase(Locale.ROOT));
  }
}
