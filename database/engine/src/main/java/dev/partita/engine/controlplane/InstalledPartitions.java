package dev.partita.engine.controlplane;

import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.controlplane.PartitionInstaller.Placed;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.Map;

/** What the leaders of the groups had of some partitions when they were asked. */
record InstalledPartitions(Map<PartitionId, PartitionFigures> byId) {

  boolean has(Placed partition) {
    return byId.containsKey(partition.descriptor().id());
  }

  /** Whether a partition is there as its table describes it. */
  boolean knows(Placed partition) {
    PartitionFigures present = byId.get(partition.descriptor().id());
    return present != null && present.descriptor().says(partition.descriptor());
  }

  /** The condition for installing a partition: the descriptor that was there, else its own. */
  PartitionDescriptor expected(Placed partition) {
    PartitionFigures present = byId.get(partition.descriptor().id());
    return present == null ? partition.descriptor() : present.descriptor();
  }

  /** A descriptor of an earlier version is not a lost write and must not cause index rebuilds. */
  private boolean isIntact(Placed partition) {
    return knows(partition)
        || knows(new Placed(partition.group(), partition.descriptor().withoutIndexNumbers()));
  }

  /** Whether all partitions of a table match its descriptor. */
  boolean matches(TableDescriptor table) {
    return PartitionInstaller.ofTable(table).stream().allMatch(this::isIntact)
        && PartitionInstaller.ofRetired(table, table.partitionMap().retired()).stream()
            .allMatch(retired -> !has(retired) || isIntact(retired))
        && table.derived().propagatedIndexes().stream()
            .filter(PropagatedIndex::followsChanges)
            .flatMap(index -> PartitionInstaller.ofIndex(table, index).stream())
            .allMatch(this::knows);
  }

  /**
   * Whether no stream, index or subscriber needs the change log of a retired partition any more.
   */
  boolean isDrained(PartitionId retired) {
    PartitionFigures present = byId.get(retired);
    if (present == null) {
      return true;
    }
    ChangeLogState changeLog = present.changeLog();
    return changeLog.shards().isEmpty()
        && changeLog.cursors().stream()
            .allMatch(cursor -> cursor.confirmed() >= present.counters().lastSequence())
        && (!present.descriptor().schema().changes().globalIndexes()
            || present.indexedThrough() >= present.counters().lastSequence());
  }

  /** The size of the items in all these partitions. */
  long itemBytes() {
    return byId.values().stream().mapToLong(present -> present.counters().itemBytes()).sum();
  }

  /** How many items a table holds. */
  long itemCount(TableDescriptor table) {
    long items = 0;
    for (PartitionPlacement placement : table.partitions()) {
      PartitionFigures present = byId.get(placement.partition());
      items += present == null ? 0 : present.counters().itemCount();
    }
    return items;
  }
}
