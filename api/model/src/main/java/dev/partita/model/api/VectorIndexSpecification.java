package dev.partita.model.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A vector index as requests define it. */
public record VectorIndexSpecification(
    String indexName,
    String vectorAttribute,
    long dimensions,
    DistanceFunction distanceFunction,
    @Nullable List<SearchSchemaElement> searchSchema,
    IndexProjection projection) {

  /** The elements of the search schema; empty if there is none. */
  public List<SearchSchemaElement> elements() {
    return searchSchema == null ? List.of() : searchSchema;
  }
}
