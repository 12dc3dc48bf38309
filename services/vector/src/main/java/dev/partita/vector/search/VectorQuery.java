package dev.partita.vector.search;

import dev.partita.engine.group.PartitionId;
import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.index.VectorSchema;
import dev.partita.model.expression.Projection;
import dev.partita.storage.format.KeyRange;
import dev.partita.vector.row.RowFilter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of a search that one group answers.
 *
 * @param index has a vector schema
 * @param scope the key prefix of the HASH value; null if the index has none
 */
public record VectorQuery(
    IndexDefinition index,
    List<Part> parts,
    byte @Nullable [] scope,
    RowFilter filter,
    float[] vector,
    int topK,
    Projection projection) {

  /** The keys to search in a partition. */
  public record Part(PartitionId partition, KeyRange range) {}

  VectorSchema schema() {
    return Objects.requireNonNull(index.vector());
  }

  List<KeyRange> ranges() {
    return parts.stream().map(Part::range).toList();
  }

  /** What AWS charges for a search before its results. Source: answers of AWS, autumn 2026. */
  public static double baseBytes(int dimensions) {
    return 30.6875 * dimensions;
  }
}
