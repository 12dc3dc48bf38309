package dev.partita.engine.balance;

import dev.partita.base.Clock;
import dev.partita.base.retry.Backoff;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What has failed and is not tried again for a while; twice as long each time. Thread-safe. */
final class Backoffs {
  private static final long MILLIS_MAX = TimeUnit.HOURS.toMillis(1);

  private final Clock clock;
  private final Backoff backoff;
  private final Map<Key, Pause> pauses = new HashMap<>();

  enum Subject {
    /** The move of a partition. */
    MOVE,
    /** Moves to a group. */
    TARGET,
    /** The split of a partition. */
    SPLIT,
    /** Adding groups; the id is 0. */
    ADD
  }

  private record Key(Subject subject, long id) {}

  private record Pause(long untilMillis, long millis) {}

  Backoffs(Clock clock, long firstMillis) {
    this.clock = clock;
    this.backoff = new Backoff(firstMillis, MILLIS_MAX);
  }

  private long now() {
    return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
  }

  /** Starts a pause, unless one holds already. Forgets failures that are long past. */
  synchronized void failed(Subject subject, long id) {
    long now = now();
    pauses.values().removeIf(pause -> now - pause.untilMillis > MILLIS_MAX);
    Pause last = pauses.get(new Key(subject, id));
    if (last == null || now >= last.untilMillis) {
      long millis = backoff.nextMillis(last == null ? 0 : last.millis);
      pauses.put(new Key(subject, id), new Pause(now + millis, millis));
    }
  }

  synchronized void succeeded(Subject subject, long id) {
    pauses.remove(new Key(subject, id));
  }

  synchronized boolean holds(Subject subject, long id) {
    Pause pause = pauses.isEmpty() ? null : pauses.get(new Key(subject, id));
    return pause != null && now() < pause.untilMillis;
  }

  /** Whether a move or a new group waits for its retry. */
  synchronized boolean isWaiting() {
    long now = now();
    return pauses.entrySet().stream()
        .anyMatch(
            entry -> entry.getKey().subject != Subject.SPLIT && now < entry.getValue().untilMillis);
  }
}
