package dev.partita.engine.metadata;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.model.KeySchema;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.WarmThroughput;
import org.jspecify.annotations.Nullable;

/**
 * A requested global index, before it has ids.
 *
 * @param readCapacityUnits provisioned units a second, 0 when on demand
 * @param writeCapacityUnits likewise
 */
public record GlobalIndexDraft(
    String name,
    KeySchema key,
    ProjectedAttributes projection,
    long readCapacityUnits,
    long writeCapacityUnits,
    @Nullable OnDemandThroughput onDemandThroughput,
    @Nullable WarmThroughput warmThroughput,
    int partitionCount)
    implements PropagatedIndexDraft {

  /** A copy with all the partitions that its throughput needs. */
  public GlobalIndexDraft sizedFor(Capacities.Settings limits, BillingMode billing) {
    return new GlobalIndexDraft(
        name,
        key,
        projection,
        readCapacityUnits,
        writeCapacityUnits,
        onDemandThroughput,
        warmThroughput,
        limits.partitionsFor(billing, readCapacityUnits, writeCapacityUnits));
  }

  @Override
  public GlobalIndex index(IndexDefinition definition, PartitionMap partitionMap) {
    return new GlobalIndex(
        definition,
        IndexStatus.CREATING,
        false,
        readCapacityUnits,
        writeCapacityUnits,
        ThroughputChanges.NONE,
        onDemandThroughput,
        warmThroughput,
        partitionMap);
  }
}
