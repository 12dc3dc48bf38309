package dev.partita.engine.capacity;

import dev.partita.base.Bytes;
import dev.partita.engine.capacity.AccessSamples.Sample;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A key that takes much of a partition's load.
 *
 * @param key the storage key of an item; or what the keys of an item collection begin with, of
 *     which no single item takes most
 * @param share of the units that the partition used lately, from 0 to 1
 */
public record HotKey(Bytes key, boolean isCollection, double share) {

  /** The hottest item collections, or the item in each that takes most of its load. */
  static List<HotKey> of(List<Sample> samples, int countMax) {
    Map<Bytes, Double> items = new HashMap<>();
    Map<Bytes, Double> collections = new HashMap<>();
    double all = 0;
    for (Sample sample : samples) {
      byte[] key = sample.key();
      // A page of a scan may begin between two items.
      if (key.length >= ItemKeyFormat.partitionKeyLengthOffset() + Short.BYTES
          && key.length >= ItemKeyFormat.sortKeyOffset(key)) {
        items.merge(Bytes.wrap(key), sample.units(), Double::sum);
        collections.merge(
            Bytes.wrap(ItemKeyFormat.collectionPrefix(key)), sample.units(), Double::sum);
      }
      all += sample.units();
    }
    Map<Bytes, Bytes> hottest = new HashMap<>();
    items.forEach((item, units) -> {
      Bytes collection = Bytes.wrap(ItemKeyFormat.collectionPrefix(item.array()));
      if (2 * units > collections.getOrDefault(collection, 0.0)) {
        hottest.put(collection, item);
      }
    });
    double sum = all;
    return collections.entrySet().stream()
        .sorted(
            Map.Entry.<Bytes, Double>comparingByValue(Comparator.reverseOrder())
                .thenComparing(Map.Entry.comparingByKey()))
        .limit(countMax)
        .map(entry -> {
          Bytes item = hottest.get(entry.getKey());
          return new HotKey(
              item == null ? entry.getKey() : item,
              item == null,
              (item == null ? entry.getValue() : items.getOrDefault(item, 0.0)) / sum);
        })
        .toList();
  }
}
