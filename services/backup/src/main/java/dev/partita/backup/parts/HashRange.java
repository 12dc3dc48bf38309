package dev.partita.backup.parts;

import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The items whose hashes lie from {@code first} to {@code last}, inclusive and unsigned.
 *
 * @param home a hash in the group whose leader should process them
 */
public record HashRange(long first, long last, long home) {
  public static final HashRange ALL = new HashRange(0, -1, 0);

  private record Start(long hash, ReplicationGroupId group) {}

  /** Divides a table where its group changes, into at most {@code rangesMax} ranges. */
  public static List<HashRange> of(TableDescriptor table, int rangesMax) {
    List<Start> starts = new ArrayList<>();
    for (PartitionPlacement partition : table.partitions()) {
      if (starts.isEmpty()
          || (starts.getLast().hash != partition.firstHash()
              && !starts.getLast().group.equals(partition.group()))) {
        starts.add(new Start(partition.firstHash(), partition.group()));
      }
    }
    int count = Math.min(starts.size(), rangesMax);
    Map<ReplicationGroupId, Integer> homes = new HashMap<>();
    List<HashRange> ranges = new ArrayList<>();
    for (long number = 0; number < count; number++) {
      int from = (int) (number * starts.size() / count);
      int to = (int) ((number + 1) * starts.size() / count);
      // Groups take partitions in turn, so the first of each range could always be the same.
      Start home =
          Collections.min(
              starts.subList(from, to),
              Comparator.comparingInt(each -> homes.getOrDefault(each.group, 0)));
      homes.merge(home.group, 1, Integer::sum);
      long end = to == starts.size() ? 0 : starts.get(to).hash;
      ranges.add(new HashRange(starts.get(from).hash, end - 1, home.hash));
    }
    return ranges;
  }

  /** A storage key that precedes all keys of the range, and follows all lower ones. */
  public byte[] start(int tableId) {
    return ItemKeyFormat.hashBoundary(tableId, first);
  }

  public boolean endsBefore(byte[] key) {
    return Long.compareUnsigned(last, ItemKeyFormat.hashOf(key)) < 0;
  }
}
