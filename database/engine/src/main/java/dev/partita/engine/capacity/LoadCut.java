package dev.partita.engine.capacity;

import dev.partita.base.Bytes;
import dev.partita.engine.capacity.AccessSamples.Sample;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the key at which a hot partition is best divided, from a sample of its accesses.
 *
 * <p>Source: "Amazon DynamoDB: A Scalable, Predictably Performant, and Fully Managed NoSQL Database
 * Service", USENIX ATC 2022, "Splitting for consumption".
 */
final class LoadCut {
  /** Fewer say too little. */
  static final int SAMPLES_MIN = 20;

  /** If the busier part kept more of the load than this, a split would not help. */
  private static final double SHARE_MAX = 0.9;

  private LoadCut() {}

  /**
   * The storage key with which the upper part should begin; null if no cut helps: a single item is
   * hot, or keys are accessed in their order, so that all load moves on together.
   *
   * @param keepsCollections whether an item collection must stay in one partition
   */
  static byte @Nullable [] of(List<Sample> samples, boolean keepsCollections) {
    if (samples.size() < SAMPLES_MIN) {
      return null;
    }
    List<Sample> sorted =
        samples.stream().sorted(Comparator.comparing(sample -> Bytes.wrap(sample.key()))).toList();
    double all = sorted.stream().mapToDouble(Sample::units).sum();
    double below = 0;
    double leastShare = SHARE_MAX * all;
    int best = 0;
    for (int place = 1; place < sorted.size(); place++) {
      below += sorted.get(place - 1).units();
      double share = Math.max(below, all - below);
      if (share < leastShare
          && mayCut(sorted.get(place - 1), sorted.get(place), keepsCollections)) {
        leastShare = share;
        best = place;
      }
    }
    if (best == 0) {
      return null;
    }
    byte[] last = sorted.get(best - 1).key();
    byte[] first = sorted.get(best).key();
    byte[] cut = between(last, first);
    return isInCollection(last, first) && isInOrder(samples, cut) ? null : cut;
  }

  private static boolean mayCut(Sample last, Sample first, boolean keepsCollections) {
    return !Arrays.equals(last.key(), first.key())
        && !(keepsCollections && isInCollection(last.key(), first.key()));
  }

  private static boolean isInCollection(byte[] last, byte[] first) {
    return ItemKeyFormat.hashOf(last) == ItemKeyFormat.hashOf(first);
  }

  /** A short key that is greater than {@code last} and not greater than {@code first}. */
  private static byte[] between(byte[] last, byte[] first) {
    return isInCollection(last, first)
        ? Arrays.copyOf(first, Arrays.mismatch(last, first) + 1)
        : ItemKeyFormat.hashBoundary(ItemKeyFormat.tableId(first), ItemKeyFormat.hashOf(first));
  }

  /** Whether the latest accesses all lie on one side: the others are of the past. */
  private static boolean isInOrder(List<Sample> samples, byte[] cut) {
    List<Sample> latest =
        samples.stream()
            .sorted(Comparator.comparingLong(Sample::nanos).reversed())
            .limit(Math.max(SAMPLES_MIN / 2, samples.size() / 4))
            .toList();
    long upper =
        latest.stream().filter(sample -> Arrays.compareUnsigned(sample.key(), cut) >= 0).count();
    return Math.max(upper, latest.size() - upper) > SHARE_MAX * latest.size();
  }
}
