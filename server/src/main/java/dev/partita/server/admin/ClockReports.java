package dev.partita.server.admin;

import dev.partita.base.Clock;
import dev.partita.base.time.ClockState;
import dev.partita.server.admin.response.ClockStatus;
import dev.partita.server.clock.ClockProblems;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The status and the metrics of a node's clock. */
final class ClockReports {
  private static final long MILLIS_PER_SECOND = 1_000;

  private ClockReports() {}

  /** Null while the node trusts its clock. */
  static @Nullable ClockStatus status(Clock clock) {
    ClockState state = ClockProblems.state(clock);
    String paused = ClockProblems.pausedDeletion(state);
    List<String> problems =
        Stream.of(ClockProblems.ignoredClock(state), paused).filter(Objects::nonNull).toList();
    return problems.isEmpty()
        ? null
        : new ClockStatus(
            problems,
            state.machineAheadMillis(),
            paused == null || isHeld(state)
                ? null
                : Math.ceilDiv(state.resumesInMillis(), MILLIS_PER_SECOND),
            Map.of());
  }

  static void writeMetrics(MetricsText text, Clock clock) {
    ClockState state = ClockProblems.state(clock);
    text.gauge(
        "partita_clock_machine_ahead_seconds",
        "How far the machine's clock is ahead of the confirmed time.",
        state.machineAheadMillis() / (double) MILLIS_PER_SECOND);
    text.gauge(
        "partita_clock_deletion_paused",
        "Whether deletion by age waits for the time to be confirmed: 1 yes, 0 no.",
        ClockProblems.pausedDeletion(state) == null ? 0 : 1);
    text.gauge(
        "partita_clock_deletion_held",
        "Whether deletion by age waits for 'partita admin confirm-clock': 1 yes, 0 no.",
        isHeld(state) ? 1 : 0);
  }

  private static boolean isHeld(ClockState state) {
    return state.pause() == ClockState.Pause.HELD;
  }
}
