package dev.partita.engine.operation.table.schema;

import dev.partita.engine.controlplane.TableMaker;
import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.PropagatedIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.engine.metadata.VectorIndexDraft;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.VectorIndexSpecification;
import dev.partita.model.api.VectorIndexUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What becomes of the vector indexes of a table after UpdateTable. */
public final class VectorIndexUpdates {
  private VectorIndexUpdates() {}

  static List<VectorIndexUpdate> of(UpdateTableRequest request) {
    return Objects.requireNonNullElse(request.vectorIndexUpdates(), List.of());
  }

  /** Checks what does not depend on the table. */
  static void check(UpdateTableRequest request) {
    if (request.vectorIndexUpdates() != null && of(request).isEmpty()) {
      throw ApiException.invalidValues("List of VectorIndexUpdates is empty");
    }
    for (VectorIndexUpdate update : of(request)) {
      if (update.create() != null && update.delete() != null) {
        throw ApiException.invalidValues(
            "Only one vector index action is allowed per VectorIndexUpdate object");
      }
      if (update.create() == null && update.delete() == null) {
        throw ApiException.invalidValues(
            "Exactly one of VectorIndexUpdate.Create, VectorIndexUpdate.Delete must be specified");
      }
      if (update.create() != null) {
        var _ = schema(request, update.create());
      }
    }
  }

  private static VectorSchema schema(UpdateTableRequest request, VectorIndexSpecification index) {
    return VectorIndexRules.schema(
        index,
        KeySchemas.types(Objects.requireNonNullElse(request.attributeDefinitions(), List.of())));
  }

  /** Refuses a name that is in use. AWS reports this before the limit of one change at a time. */
  public static void checkNames(TableDescriptor table, UpdateTableRequest request) {
    for (VectorIndexUpdate update : of(request)) {
      Index present = update.create() == null ? null : table.index(update.create().indexName());
      if (present instanceof PropagatedIndex index && index.status() == IndexStatus.CREATING) {
        throw OneIndexAtATime.inUse(table, index, "Index is being created. ");
      }
      if (present != null && present.servesReads()) {
        throw ApiException.validation("Attempting to create an index which already exists");
      }
    }
  }

  /** Applies the updates to {@code table}, which has the other changes of the request. */
  public static TableDescriptor apply(
      TableDescriptor table, UpdateTableRequest request, TableMaker maker) {
    DerivedData derived = table.derived();
    for (VectorIndexUpdate update : of(request)) {
      if (update.delete() != null) {
        derived =
            derived.withIndex(find(table, update.delete()).withStatus(IndexStatus.DELETING, false));
      } else if (update.create() != null) {
        List<Index> indexes = new ArrayList<>(derived.indexes());
        indexes.add(maker.index(table, draft(table, request, update.create())));
        derived = derived.withIndexes(indexes);
      }
    }
    TableDescriptor changed = table.withDerived(derived);
    if (VectorIndex.allOf(changed).stream().anyMatch(VectorIndex::followsChanges)) {
      VectorIndexRules.checkBilling(changed.settings().billingMode());
    }
    return changed;
  }

  private static VectorIndex find(TableDescriptor table, String name) {
    return switch (table.index(name)) {
      case VectorIndex index -> index;
      case null -> throw GlobalIndexUpdates.notFound(table, name);
      case Index _ ->
          throw ApiException.validation(
              "Cannot delete an index that is not a VectorIndex: " + name);
    };
  }

  private static VectorIndexDraft draft(
      TableDescriptor table, UpdateTableRequest request, VectorIndexSpecification asked) {
    if (VectorIndex.allOf(table).size() >= VectorIndexRules.INDEXES_MAX) {
      throw OneIndexAtATime.limitExceeded(
          "Number of vector secondary indexes exceeds per-table limit of "
              + VectorIndexRules.INDEXES_MAX);
    }
    VectorIndexDraft draft =
        VectorIndexRules.draft(asked, schema(request, asked), table.keySchema());
    AttributeUses.checkNotRedefined(table, draft.key(), draft.vector());
    IndexRules.checkProjectedAttributes(table.indexes(), List.of(draft));
    return draft;
  }
}
