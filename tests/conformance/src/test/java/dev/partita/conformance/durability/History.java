package dev.partita.conformance.durability;

import java.util.ArrayList;
import java.util.List;

/**
 * The sequence of states requested for one object, such as an item, which no other client changes.
 * Written by one thread, and read after that has ended.
 *
 * <p>Moments are lengths of the journal of the server's file changes.
 */
final class History<T> {
  private static final long NEVER = Long.MAX_VALUE;

  private record Step<T>(T state, long askedAt, long acknowledgedAt) {}

  private final List<Step<T>> steps = new ArrayList<>();

  History(T first) {
    steps.add(new Step<>(first, 0, 0));
  }

  /** Records that {@code state} is about to be requested. */
  void ask(T state, long now) {
    steps.add(new Step<>(state, now, NEVER));
  }

  /** Records that the last requested state was acknowledged. */
  void acknowledge(long now) {
    Step<T> last = steps.removeLast();
    steps.add(new Step<>(last.state, last.askedAt, now));
  }

  /** The last requested state. */
  T last() {
    return steps.getLast().state;
  }

  /**
   * The states that the object may have if power is lost at {@code moment}: the last acknowledged
   * one, then those requested after it.
   */
  List<T> possibleAt(long moment) {
    List<T> possible = new ArrayList<>();
    for (Step<T> step : steps) {
      if (step.acknowledgedAt <= moment) {
        possible.clear();
        possible.add(step.state);
      } else if (step.askedAt < moment) {
        possible.add(step.state);
      }
    }
    return possible;
  }

  /** Whether {@code state} was ever requested. */
  boolean had(T state) {
    return steps.stream().anyMatch(step -> step.state.equals(state));
  }

  /** The moments of the acknowledgements, except for the first state. */
  List<Long> acknowledgements() {
    return steps.stream()
        .skip(1)
        .map(Step::acknowledgedAt)
        .filter(moment -> moment != NEVER)
        .toList();
  }
}
