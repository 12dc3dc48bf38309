package dev.partita.conformance.nemesis;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * When all clocks of a cluster were wrong together, and what that excuses. A minority of wrong
 * clocks excuses nothing. Times are true milliseconds since 1970.
 */
final class ClockHistory {
  /** A group counts as ahead only beyond 2 s, and nodes may differ by 500 ms. */
  private static final long TOLERANCE = 2_500;

  private static final long SMALL_STEP = ClockFaults.SMALL_SECONDS_MAX * 1_000L;

  /** Until all nodes have seen a correction, and responses from before it have arrived. */
  private static final long SETTLING = 15_000;

  private static final long OPEN = Long.MAX_VALUE / 2;

  private record Jump(long start, long end, long step) {}

  /** A range of times, with both ends. */
  record Period(long from, long to) {
    boolean contains(long time) {
      return time >= from && time <= to;
    }
  }

  private final List<Jump> jumps = new ArrayList<>();

  synchronized void begin(long now, Duration step) {
    jumps.add(new Jump(now, OPEN, step.toMillis()));
  }

  synchronized void end(long now) {
    Jump jump = jumps.removeLast();
    jumps.add(new Jump(jump.start, now + SETTLING, jump.step));
  }

  synchronized boolean areWrongNow() {
    return !jumps.isEmpty() && System.currentTimeMillis() <= jumps.getLast().end;
  }

  /** The jumps that timestamps follow: backward ones only once they are confirmed. */
  private Stream<Jump> followed() {
    return jumps.stream().filter(jump -> jump.step >= -SMALL_STEP);
  }

  /** Whether a group may have been ahead at or after a time, so that a restore may be refused. */
  synchronized boolean mayBeUndated(long time) {
    return followed().anyMatch(jump -> time <= jump.end + Math.max(0, jump.step));
  }

  /** How long before its expiry an item may be deleted, because a small step was confirmed. */
  synchronized long earlyExpiry() {
    return TOLERANCE
        + jumps.stream()
            .mapToLong(Jump::step)
            .filter(step -> step <= SMALL_STEP)
            .reduce(0, Math::max);
  }

  /**
   * The true times that a time of the cluster can stand for. The clocks skip the period of a jump,
   * and show the period to which they jumped twice.
   */
  synchronized Period meaning(long time) {
    long from = time;
    long to = time;
    for (Jump jump : followed().toList()) {
      long start = jump.start - SMALL_STEP;
      if (new Period(start, jump.end).contains(time)
          || new Period(start + jump.step, jump.end + jump.step).contains(time)) {
        from = Math.min(from, start);
        to = Math.max(to, jump.end);
      }
    }
    return new Period(from - TOLERANCE, to + TOLERANCE);
  }
}
