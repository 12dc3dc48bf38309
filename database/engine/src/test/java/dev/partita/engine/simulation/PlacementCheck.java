package dev.partita.engine.simulation;

import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.format.KeyRange;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Whether each group holds exactly the ranges that the partition maps give it, and nothing of a
 * move: no incoming partition, no handover, no record of a range that has left.
 */
record PlacementCheck(SimulatedNode node) {
  private static final byte INCOMING = 'i';
  private static final byte HANDOVER = 'o';
  private static final byte COLLECTION_SIZE = 'b';
  private static final byte[] END = {(byte) 0xFF};

  void check() {
    for (ReplicationGroup group : node.groups().all()) {
      Map<PartitionId, KeyRange> mapped = mapped(group);
      Map<PartitionId, KeyRange> served = new HashMap<>();
      for (PartitionDescriptor partition : group.partitions()) {
        if (!partition.range().isEmpty()) {
          served.put(partition.id(), partition.range());
        }
      }
      if (!served.equals(mapped)) {
        throw new SimulationFailure(
            "group %d serves %s instead of %s".formatted(group.id().value(), served, mapped));
      }
      Predicate<byte[]> isOwn =
          key -> mapped.values().stream().anyMatch(range -> range.contains(key));
      require(group, ColumnFamily.ITEMS, isOwn);
      require(group, ColumnFamily.LOCAL_INDEX_ROWS, isOwn);
      require(group, ColumnFamily.EXPIRY, key -> isOwn.test(rest(key, 2 * Long.BYTES)));
      require(
          group,
          ColumnFamily.META,
          key ->
              key[0] != INCOMING
                  && key[0] != HANDOVER
                  && (key[0] != COLLECTION_SIZE || isOwn.test(rest(key, 1))));
    }
  }

  private Map<PartitionId, KeyRange> mapped(ReplicationGroup group) {
    Map<PartitionId, KeyRange> mapped = new HashMap<>();
    for (TableDescriptor table : node.catalog().tables().values()) {
      for (PartitionMap map : table.maps()) {
        for (int place = 0; place < map.partitions().size(); place++) {
          PartitionPlacement placement = map.partitions().get(place);
          if (placement.group().equals(group.id())) {
            mapped.put(placement.partition(), map.range(place));
          }
        }
      }
    }
    return mapped;
  }

  private static byte[] rest(byte[] key, int from) {
    return Arrays.copyOfRange(key, from, key.length);
  }

  private void require(ReplicationGroup group, ColumnFamily family, Predicate<byte[]> belongs) {
    try (Cursor cursor =
        node.store(group.id()).cursor(family, new byte[0], END, Direction.FORWARD)) {
      for (; cursor.isValid(); cursor.next()) {
        if (!belongs.test(cursor.key())) {
          throw new SimulationFailure(
              "group %d has a leftover in %s: %s"
                  .formatted(group.id().value(), family, HexFormat.of().formatHex(cursor.key())));
        }
      }
    }
  }
}
