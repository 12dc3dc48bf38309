package dev.partita.engine.operation.read;

import dev.partita.engine.metadata.Index;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ProjectionType;
import dev.partita.model.api.Select;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.Projection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whether the source of a read holds the requested attributes. A global index returns only what is
 * projected into it; for a row of a local index the item is fetched from the table.
 *
 * <p>Source: AWS, "Query", parameter Select; "Using Local Secondary Indexes", "Attribute
 * projections".
 */
public final class ReadFields {
  private ReadFields() {}

  /**
   * Checks that an index holds the attributes that a query's filter names: items are not fetched
   * for that. The filter of a scan may name others and finds them absent.
   *
   * <p>Source: answers of AWS, October 2026.
   */
  public static void checkFilter(ReadSource source, @Nullable Condition filter) {
    Index index = source.index();
    if (index == null || filter == null) {
      return;
    }
    List<String> missing = missing(source, filter.topLevelAttributes());
    if (!missing.isEmpty()) {
      // AWS reports them in the order of such a set.
      throw ApiException.invalidValues(
          "Secondary index "
              + index.name()
              + " does not project one or more filter attributes: "
              + new HashSet<>(missing));
    }
  }

  /** Those of {@code names} that the index does not hold; none if the source is a table. */
  public static List<String> missing(ReadSource source, Set<String> names) {
    Index index = source.index();
    return index == null
        ? List.of()
        : index.projection().missing(names, index.key(), source.table().keySchema());
  }

  /** Whether items are fetched from the table. */
  static boolean fetchesItems(ReadSource source, @Nullable Select select, Projection projection) {
    Index index = source.index();
    if (index == null || index.projection().type() == ProjectionType.ALL) {
      return false;
    }
    KeySchema tableKey = source.table().keySchema();
    if (!index.isConsistent()) {
      checkProjected(index, select, projection, tableKey);
      return false;
    }
    return select == Select.ALL_ATTRIBUTES
        || !index.projection().covers(projection.topLevelAttributes(), index.key(), tableKey);
  }

  private static void checkProjected(
      Index index, @Nullable Select select, Projection projection, KeySchema tableKey) {
    if (select == Select.ALL_ATTRIBUTES) {
      throw ApiException.invalidValues(
          "Select type ALL_ATTRIBUTES is not supported for global secondary index "
              + index.name()
              + " because its projection type is not ALL");
    }
    List<String> missing =
        index.projection().missing(projection.topLevelAttributes(), index.key(), tableKey);
    if (!missing.isEmpty()) {
      throw notProjected(index, missing.subList(0, 1));
    }
  }

  /** The error for requested attributes that a global index does not hold. */
  public static ApiException notProjected(Index index, List<String> names) {
    return ApiException.invalidValues(
        "Global secondary index " + index.name() + " does not project " + names);
  }
}
