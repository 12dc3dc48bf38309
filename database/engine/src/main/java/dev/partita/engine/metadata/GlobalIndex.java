package dev.partita.engine.metadata;

import dev.partita.engine.index.IndexDefinition;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.WarmThroughput;
import org.jspecify.annotations.Nullable;

/**
 * A global secondary index: an internal table that the change log of its own table feeds.
 *
 * @param definition its number is the table id of the rows
 * @param backfilling whether rows are being created for items older than the index; false before
 *     that, while its partitions are created
 * @param readCapacityUnits provisioned units a second, 0 when on demand
 * @param writeCapacityUnits likewise
 */
public record GlobalIndex(
    IndexDefinition definition,
    IndexStatus status,
    boolean backfilling,
    long readCapacityUnits,
    long writeCapacityUnits,
    ThroughputChanges changes,
    @Nullable OnDemandThroughput onDemandThroughput,
    @Nullable WarmThroughput warmThroughput,
    PartitionMap partitionMap)
    implements PropagatedIndex {

  @Override
  public String kind() {
    return "global";
  }

  /**
   * {@inheritDoc} They do not before the backfill begins, nor while the index is being deleted.
   *
   * <p>Source: answers of AWS, October 2026; a guess for an index that is being deleted.
   */
  @Override
  public boolean isKnownToReaders() {
    return servesReads() || (status == IndexStatus.CREATING && backfilling);
  }

  @Override
  public GlobalIndex withStatus(IndexStatus newStatus, boolean newBackfilling) {
    return new GlobalIndex(
        definition,
        newStatus,
        newBackfilling,
        readCapacityUnits,
        writeCapacityUnits,
        changes,
        onDemandThroughput,
        warmThroughput,
        partitionMap);
  }

  @Override
  public GlobalIndex withPartitionMap(PartitionMap newMap) {
    return new GlobalIndex(
        definition,
        status,
        backfilling,
        readCapacityUnits,
        writeCapacityUnits,
        changes,
        onDemandThroughput,
        warmThroughput,
        newMap);
  }

  /** A copy with other throughput. */
  public GlobalIndex withThroughput(
      long readUnits,
      long writeUnits,
      ThroughputChanges newChanges,
      @Nullable OnDemandThroughput onDemand,
      @Nullable WarmThroughput warm) {
    return new GlobalIndex(
        definition,
        status,
        backfilling,
        readUnits,
        writeUnits,
        newChanges,
        onDemand,
        warm,
        partitionMap);
  }
}
