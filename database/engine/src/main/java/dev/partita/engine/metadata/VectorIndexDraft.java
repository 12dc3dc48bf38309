package dev.partita.engine.metadata;

import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.index.VectorSchema;
import dev.partita.model.KeySchema;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.IndexStatus;

/** A requested vector index, before it has ids. */
public record VectorIndexDraft(
    String name, KeySchema key, ProjectedAttributes projection, VectorSchema vector)
    implements PropagatedIndexDraft {

  @Override
  public int partitionCount() {
    return Capacities.Settings.OBSERVED.partitionsFor(BillingMode.PAY_PER_REQUEST, 0, 0);
  }

  @Override
  public VectorIndex index(IndexDefinition definition, PartitionMap partitionMap) {
    return new VectorIndex(
        new IndexDefinition(name, definition.number(), key, projection, vector),
        IndexStatus.CREATING,
        /* backfilling= */ false,
        partitionMap);
  }
}
