package dev.partita.engine.ttl;

import dev.partita.engine.group.PartitionId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Speeds up the expiry of partitions whose backlog does not shrink. A sweep is due to pass two
 * seconds of expiry times in each second until it reaches the present, and its speed doubles for
 * every four seconds that it is late. So an old, thin backlog stays at the usual pace.
 */
final class CatchUp {
  /** Its pages hold more deletes than clients can have waiting before a group refuses them. */
  static final int SPEED_MAX = 16;

  private static final long MILLIS_PER_DOUBLING = 4_000;

  /** At {@code atMillis}, the items that expire before {@code dueMillis} should have been gone. */
  private record Schedule(long dueMillis, long atMillis, int speed) {}

  private final Map<PartitionId, Schedule> schedules = new HashMap<>();

  /** A multiple of the usual page size and rate. */
  int speed(PartitionId partition) {
    Schedule schedule = schedules.get(partition);
    return schedule == null ? 1 : schedule.speed;
  }

  /** Notes when the oldest item that a page has left expires; both by the service clock. */
  void swept(PartitionId partition, long oldestMillis, long nowMillis) {
    if (oldestMillis > nowMillis) {
      schedules.remove(partition);
      return;
    }
    Schedule last = schedules.get(partition);
    long due = last == null ? oldestMillis : last.dueMillis + 2 * (nowMillis - last.atMillis);
    due = Math.clamp(due, oldestMillis, nowMillis);
    double speed = Math.pow(2, (double) (due - oldestMillis) / MILLIS_PER_DOUBLING);
    schedules.put(partition, new Schedule(due, nowMillis, (int) Math.min(speed, SPEED_MAX)));
  }

  void forgetIf(Predicate<PartitionId> isGone) {
    schedules.keySet().removeIf(isGone);
  }
}
