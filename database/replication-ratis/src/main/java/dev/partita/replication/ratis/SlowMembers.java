package dev.partita.replication.ratis;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Finds voters whose disks are much slower than the others'. A voter lags in a sample if it still
 * lacks an entry that a majority already had in the previous sample. Thread-safe.
 */
final class SlowMembers {
  private static final int LAGGING_SAMPLES_MIN = 10;

  /** Counts are halved after this many samples, so that old lag is forgotten. */
  private static final int HALF_LIFE_SAMPLES = 300;

  private final Map<RaftPeerId, Integer> lagging = new HashMap<>();
  private long majorityIndex = -1;
  private int busySamples;
  private int samples;

  /** Takes the durable index of every voter, and the end of the leader's log. */
  synchronized void sample(Map<RaftPeerId, Long> durable, long lastIndex) {
    lagging.keySet().retainAll(durable.keySet());
    durable.forEach(
        (voter, index) -> lagging.merge(voter, index < majorityIndex ? 1 : 0, Integer::sum));
    List<Long> sorted = durable.values().stream().sorted().toList();
    majorityIndex = sorted.get((sorted.size() - 1) / 2);
    busySamples += sorted.getFirst() < lastIndex ? 1 : 0;
    if (++samples % HALF_LIFE_SAMPLES == 0) {
      busySamples /= 2;
      lagging.replaceAll((_, count) -> count / 2);
    }
  }

  /** Whether the voter lagged for a third of the time in which entries were being written. */
  synchronized boolean isSlow(RaftPeerId voter) {
    int count = lagging.getOrDefault(voter, 0);
    return count >= LAGGING_SAMPLES_MIN && 3 * count >= busySamples;
  }

  synchronized void reset() {
    lagging.clear();
    majorityIndex = -1;
    busySamples = 0;
  }
}
