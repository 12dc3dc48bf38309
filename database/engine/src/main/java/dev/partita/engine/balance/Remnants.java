package dev.partita.engine.balance;

import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.RetiredPartition;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;

/**
 * The change records of a moved or split partition stay behind until they expire. They count for
 * its heirs, which gather as many meanwhile. So no step changes a size: otherwise a group would
 * seem to shrink by a split, and a target would be filled with more streams than it can keep.
 */
final class Remnants {
  private Remnants() {}

  /**
   * Divides remnants among the partitions that hold their keys now.
   *
   * @param bytes of the remnants, by the ids of their partitions
   */
  static void bequeath(
      PartitionMap map, Map<Long, Long> bytes, ObjLongConsumer<PartitionPlacement> inherit) {
    List<PartitionPlacement> all = map.partitions();
    byte[] tableEnd = ItemKeyFormat.tableEnd(map.tableId());
    // The end of a split partition is not stored. Undoing the splits, youngest first, finds it.
    int[] ends = IntStream.rangeClosed(1, all.size()).toArray();
    for (RetiredPartition retired : map.retired().reversed()) {
      PartitionPlacement former = retired.placement();
      int first = map.firstIndexOf(KeyRange.of(former.firstKey(map.tableId()), tableEnd));
      if (retired.moved() == null && ends[first] < all.size()) {
        ends[first] = ends[ends[first]];
      }
      Long left = bytes.get(former.partition().value());
      if (left != null) {
        divide(all, first, ends[first], left, inherit);
      }
    }
  }

  /** By the hashes of the heirs, or evenly if an item collection is divided among them. */
  private static void divide(
      List<PartitionPlacement> all,
      int first,
      int end,
      long bytes,
      ObjLongConsumer<PartitionPlacement> inherit) {
    boolean isEven =
        all.subList(first, Math.min(all.size(), end + 1)).stream()
            .anyMatch(one -> one.firstRest().size() > 0);
    double[] widths = new double[end - first];
    Arrays.setAll(widths, heir -> isEven ? 1 : hashes(all, first + heir));
    double sum = Arrays.stream(widths).sum();
    for (int heir = 0; heir < widths.length; heir++) {
      inherit.accept(all.get(first + heir), Math.round(bytes * (widths[heir] / sum)));
    }
  }

  /** In proportion to the number of a partition's hashes, which are unsigned. */
  private static double hashes(List<PartitionPlacement> all, int place) {
    long end = place + 1 == all.size() ? 0 : all.get(place + 1).firstHash();
    return ((end - all.get(place).firstHash() - 1) >>> 1) + 1.0;
  }
}
