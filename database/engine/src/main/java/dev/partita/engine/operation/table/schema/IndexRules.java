package dev.partita.engine.operation.table.schema;

import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.IndexDraft;
import dev.partita.engine.metadata.VectorIndexDraft;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.IndexProjection;
import dev.partita.model.api.ProjectionType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What an index may hold. */
final class IndexRules {
  private static final int PROJECTED_ATTRIBUTES_MAX = 100;

  private IndexRules() {}

  /** The attributes that an index holds; AWS keeps them ordered by name. */
  static ProjectedAttributes projection(IndexProjection projection) {
    ProjectionType type = projection.projectionType();
    if (type == null) {
      throw ApiException.invalidValues("Unknown ProjectionType: null");
    }
    List<String> names = projection.nonKeyAttributes();
    switch (type) {
      case INCLUDE -> {
        if (names == null) {
          throw ApiException.invalidValues(
              "ProjectionType is INCLUDE, but NonKeyAttributes is not specified");
        }
        checkDistinct(names);
      }
      case ALL, KEYS_ONLY -> {
        if (names != null) {
          throw ApiException.invalidValues(
              "ProjectionType is " + type + ", but NonKeyAttributes is specified");
        }
      }
    }
    return new ProjectedAttributes(
        type, names == null ? List.of() : names.stream().sorted().toList());
  }

  private static void checkDistinct(List<String> names) {
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      if (!seen.add(name)) {
        throw ApiException.invalidValues("Duplicate element in NonKeyAttributes: " + name);
      }
    }
  }

  /**
   * Checks how many attributes all indexes of a table name together. AWS counts an attribute as
   * often as it is named.
   */
  static void checkProjectedAttributes(List<Index> present, List<? extends IndexDraft> added) {
    int count = 0;
    for (Index index : present) {
      count += count(index.projection(), index.definition().vector());
    }
    for (IndexDraft draft : added) {
      count +=
          count(draft.projection(), draft instanceof VectorIndexDraft own ? own.vector() : null);
    }
    if (count > PROJECTED_ATTRIBUTES_MAX) {
      throw ApiException.invalidValues(
          "Number of projected attributes in all indexes exceeds limit of "
              + PROJECTED_ATTRIBUTES_MAX
              + ", number of projected attributes:"
              + count);
    }
  }

  /** The vector and each filter attribute count too. */
  private static int count(ProjectedAttributes projection, @Nullable VectorSchema vector) {
    return projection.nonKeyAttributes().size()
        + (vector == null ? 0 : 1 + vector.filters().size());
  }
}
