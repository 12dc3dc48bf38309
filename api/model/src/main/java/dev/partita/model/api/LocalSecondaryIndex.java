package dev.partita.model.api;

import java.util.List;

/** The definition of a local index: the table's partition key and another sort key. */
public record LocalSecondaryIndex(
    String indexName, List<KeySchemaElement> keySchema, IndexProjection projection) {}
