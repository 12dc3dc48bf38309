package dev.partita.engine.operation.table.schema;

import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ApiException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An attribute has one type in all keys, search schemas and vectors of a table.
 *
 * @param types of the attributes of one key or vector index, as {@code S} or {@code L:4}
 * @param text as AWS shows that key or index
 */
record AttributeUses(Map<String, String> types, String text) {

  /** Checks that a new index gives no attribute of {@code table} another type. */
  static void checkNotRedefined(
      TableDescriptor table, KeySchema key, @Nullable VectorSchema vector) {
    List<AttributeUses> present = new ArrayList<>(List.of(of(table.keySchema())));
    table.indexes().forEach(index -> present.addAll(of(index.key(), index.definition().vector())));
    for (AttributeUses existing : present) {
      for (AttributeUses added : of(key, vector)) {
        if (existing.conflictsWith(added)) {
          throw ApiException.invalidValues(
              "Attributes cannot be redefined. Please check that your attribute has the same type"
                  + " as previously defined. Existing schema: "
                  + existing.text
                  + " New schema: "
                  + added.text);
        }
      }
    }
  }

  private boolean conflictsWith(AttributeUses other) {
    return types.entrySet().stream()
        .anyMatch(
            own -> !other.types.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()));
  }

  private static List<AttributeUses> of(KeySchema key, @Nullable VectorSchema vector) {
    if (vector == null) {
      return List.of(of(key));
    }
    String type = "L:" + vector.dimensions();
    List<AttributeUses> uses = new ArrayList<>();
    uses.add(
        new AttributeUses(
            Map.of(vector.attribute(), type),
            "VectorIndexSchema:[VectorAttribute: key{%s:%s}]".formatted(vector.attribute(), type)));
    for (VectorSchema.SearchAttribute each : vector.searchAttributes()) {
      uses.add(
          new AttributeUses(
              Map.of(each.name(), each.type().name()),
              "VectorIndexSchema:[SearchSchemaElement: key{%s:%s:%s}]"
                  .formatted(each.name(), each.type(), each.isHash() ? "HASH" : "INLINE_FILTER")));
    }
    return uses;
  }

  private static AttributeUses of(KeySchema key) {
    return new AttributeUses(
        key.attributes().stream()
            .collect(Collectors.toMap(KeyAttribute::name, each -> each.type().name())),
        key.attributes().stream()
            .map(each ->
                "SchemaElement: key{%s:%s:%s}".formatted(each.name(), each.type(), each.keyType()))
            .collect(Collectors.joining(", ", "Schema:[", "]")));
  }
}
