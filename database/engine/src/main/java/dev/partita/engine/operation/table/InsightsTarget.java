package dev.partita.engine.operation.table;

import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ErrorType;
import org.jspecify.annotations.Nullable;

/**
 * The table or global index that a request about Contributor Insights names.
 *
 * @param index null for the table
 */
record InsightsTarget(String table, @Nullable String index) {

  /** The name by which settings know it. */
  String key() {
    return index == null ? "" : index;
  }

  /**
   * Checks that it exists.
   *
   * @throws ApiException if it does not
   */
  void check(TableDescriptor found) {
    if (index != null && !(found.index(index) instanceof GlobalIndex)) {
      throw new ApiException(
          new ApiError(
              ErrorType.RESOURCE_NOT_FOUND,
              "Requested resource not found: Index: " + index + " not found for table: " + table));
    }
  }
}
