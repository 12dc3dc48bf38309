package dev.partita.engine.metadata;

import dev.partita.base.Bytes;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.storage.format.ItemKeyFormat;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Where a partition lies, and where it begins; it ends where the next one begins.
 *
 * @param firstHash the least hash of a partition key in it, compared unsigned
 * @param firstRest what its first key has behind that hash; empty unless an item collection is
 *     divided
 */
public record PartitionPlacement(
    PartitionId partition, ReplicationGroupId group, long firstHash, Bytes firstRest) {
  private static final Bytes NOTHING = Bytes.wrap(new byte[0]);

  /** A partition that begins with an item collection. */
  public PartitionPlacement(PartitionId partition, ReplicationGroupId group, long firstHash) {
    this(partition, group, firstHash, NOTHING);
  }

  /** A partition that begins at a storage key, of which the table id does not matter. */
  public static PartitionPlacement from(
      PartitionId partition, ReplicationGroupId group, byte[] firstKey) {
    int rest = ItemKeyFormat.partitionKeyLengthOffset();
    return new PartitionPlacement(
        partition,
        group,
        ItemKeyFormat.hashOf(firstKey),
        Bytes.copyOf(firstKey, rest, firstKey.length - rest));
  }

  /** The least storage key that it can have. */
  public byte[] firstKey(int tableId) {
    byte[] hash = ItemKeyFormat.hashBoundary(tableId, firstHash);
    if (firstRest.size() == 0) {
      return hash;
    }
    byte[] key = Arrays.copyOf(hash, hash.length + firstRest.size());
    System.arraycopy(firstRest.array(), 0, key, hash.length, firstRest.size());
    return key;
  }

  /** Whether a storage key of the same table lies at its beginning or behind it. */
  boolean beginsBefore(byte[] key, long hashOfKey) {
    int order = Long.compareUnsigned(firstHash, hashOfKey);
    return order < 0
        || (order == 0
            && (firstRest.size() == 0
                || Arrays.compareUnsigned(
                        firstRest.array(),
                        0,
                        firstRest.size(),
                        key,
                        ItemKeyFormat.partitionKeyLengthOffset(),
                        key.length)
                    <= 0));
  }

  /** The partitions of each group, in the order of {@code placements}. */
  public static Map<ReplicationGroupId, List<PartitionId>> byGroup(
      List<PartitionPlacement> placements) {
    Map<ReplicationGroupId, List<PartitionId>> byGroup = new HashMap<>();
    for (PartitionPlacement placement : placements) {
      byGroup.computeIfAbsent(placement.group, _ -> new ArrayList<>()).add(placement.partition);
    }
    return byGroup;
  }
}
