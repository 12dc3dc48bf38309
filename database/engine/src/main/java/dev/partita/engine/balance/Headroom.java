package dev.partita.engine.balance;

import java.util.ArrayList;
import java.util.List;

/**
 * Whether a leader could carry clearly more load: none of its resources is busy for 60 % of the
 * time. Like loads, the shares ignore short spikes. Not thread-safe.
 */
final class Headroom {
  private static final double BUSY_SHARE_MAX = 0.6;

  private final List<LoadHistory> shares = new ArrayList<>();

  /**
   * Adds a sample, {@code seconds} after the last one.
   *
   * @param busyNanos the total time for which each resource has been busy, always in the same order
   */
  void add(List<Long> busyNanos, double seconds) {
    for (int resource = 0; resource < busyNanos.size(); resource++) {
      double busySeconds = busyNanos.get(resource) / 1e9;
      if (resource == shares.size()) {
        shares.add(new LoadHistory(busySeconds, 0));
      } else {
        shares.get(resource).add(busySeconds, seconds);
      }
    }
  }

  boolean isLeft() {
    return shares.stream().allMatch(share -> share.load() < BUSY_SHARE_MAX);
  }
}
