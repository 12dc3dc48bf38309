package dev.partita.engine.metadata;

import dev.partita.base.Bytes;
import dev.partita.engine.group.PartitionId;

/**
 * The plan to replace a partition by two in the same group. It is stored before the group hears of
 * it, so that whoever leads later finishes it with the same ids.
 *
 * @param parent the partition that is replaced
 * @param cut the storage key with which the upper part begins
 * @param firstChild the id of the lower part; the upper one has the next
 */
public record PartitionSplit(PartitionId parent, Bytes cut, PartitionId firstChild) {

  PartitionPlacement lower(PartitionPlacement replaced) {
    return new PartitionPlacement(
        firstChild, replaced.group(), replaced.firstHash(), replaced.firstRest());
  }

  PartitionPlacement upper(PartitionPlacement replaced) {
    return PartitionPlacement.from(
        new PartitionId(firstChild.value() + 1), replaced.group(), cut.array());
  }
}
