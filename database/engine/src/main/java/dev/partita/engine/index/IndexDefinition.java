package dev.partita.engine.index;

import dev.partita.model.KeySchema;
import org.jspecify.annotations.Nullable;

/**
 * What is needed to build the rows of a secondary index.
 *
 * @param number of a local index its place, 1 to 5, never used again; of a global index the table
 *     id of its rows
 * @param key of a local index the table's partition key and the index's sort key
 * @param vector null unless it is a vector index
 */
public record IndexDefinition(
    String name,
    int number,
    KeySchema key,
    ProjectedAttributes projection,
    @Nullable VectorSchema vector) {

  /** The definition of a local or global index. */
  public IndexDefinition(String name, int number, KeySchema key, ProjectedAttributes projection) {
    this(name, number, key, projection, null);
  }
}
