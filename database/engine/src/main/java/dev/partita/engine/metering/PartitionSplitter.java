package dev.partita.engine.metering;

import dev.partita.engine.group.PartitionId;

/** Replaces a partition by two, sooner or later, or not at all if that is impossible now. */
@FunctionalInterface
public interface PartitionSplitter {

  /**
   * Begins a split and returns before it is done.
   *
   * @param id names the table or global index in storage keys
   * @param cut the storage key with which the upper part begins
   */
  void split(int id, PartitionId partition, byte[] cut);
}
