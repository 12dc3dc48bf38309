package dev.partita.model.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The definition of a global index in CreateTable and UpdateTable. */
public record GlobalSecondaryIndex(
    String indexName,
    List<KeySchemaElement> keySchema,
    IndexProjection projection,
    @Nullable ProvisionedThroughput provisionedThroughput,
    @Nullable OnDemandThroughput onDemandThroughput,
    @Nullable WarmThroughput warmThroughput) {}
