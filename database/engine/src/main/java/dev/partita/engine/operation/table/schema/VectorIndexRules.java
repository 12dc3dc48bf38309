package dev.partita.engine.operation.table.schema;

import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.index.VectorSchema.SearchAttribute;
import dev.partita.engine.metadata.VectorIndexDraft;
import dev.partita.model.AttributeType;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.SearchSchemaElement;
import dev.partita.model.api.VectorIndexSpecification;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Which vector indexes a table may have.
 *
 * <p>Source: answers of AWS, August to November 2026. The text for too many filters follows that
 * for two HASH elements.
 */
final class VectorIndexRules {
  static final int INDEXES_MAX = 5;

  private static final int FILTERS_MAX = 18;

  private VectorIndexRules() {}

  /** The vector indexes of a new table. */
  static List<VectorIndexDraft> drafts(
      List<VectorIndexSpecification> indexes,
      Map<String, AttributeType> types,
      KeySchema tableKey,
      BillingMode billing) {
    if (!indexes.isEmpty()) {
      checkBilling(billing);
    }
    if (indexes.size() > INDEXES_MAX) {
      throw ApiException.invalidValues(
          "VectorIndex count exceeds the per-table limit of " + INDEXES_MAX);
    }
    Map<String, Long> dimensions = new HashMap<>();
    List<VectorIndexDraft> drafts = new ArrayList<>();
    for (VectorIndexSpecification index : indexes) {
      drafts.add(draft(index, schema(index, types), tableKey));
      Long other = dimensions.put(index.vectorAttribute(), index.dimensions());
      if (other != null && other != index.dimensions()) {
        throw conflict(
            index, "All VectorIndexes on the same vector attribute must use the same dimensions.");
      }
    }
    return drafts;
  }

  static void checkBilling(BillingMode billing) {
    if (billing != BillingMode.PAY_PER_REQUEST) {
      throw ApiException.invalidValues(
          "Vector indexes are only supported for PAY_PER_REQUEST tables");
    }
  }

  /** Checks what does not depend on the table. {@code types} are the request's definitions. */
  static VectorSchema schema(VectorIndexSpecification index, Map<String, AttributeType> types) {
    if (index.dimensions() < 1 || index.dimensions() > VectorSchema.DIMENSIONS_MAX) {
      throw ApiException.invalidValues(
          "Number of dimensions must be between 1 and %d inclusive."
              .formatted(VectorSchema.DIMENSIONS_MAX));
    }
    if (types.containsKey(index.vectorAttribute())) {
      throw conflict(
          index,
          "An attribute cannot be defined in AttributeDefinitions when used as a VectorAttribute.");
    }
    Map<String, SearchAttribute> attributes = new LinkedHashMap<>();
    for (SearchSchemaElement element : index.elements()) {
      String name = element.attributeName();
      AttributeType type = types.get(name);
      if (type == null) {
        throw ApiException.invalidValues(
            "One element in SearchSchema is not defined in attribute definitions");
      }
      boolean isHash = element.type() == SearchSchemaElement.Type.HASH;
      if (attributes.put(name, new SearchAttribute(name, type, isHash)) != null) {
        throw ApiException.invalidValues("SearchSchema contains a duplicate AttributeName");
      }
    }
    VectorSchema schema =
        new VectorSchema(
            index.vectorAttribute(),
            (int) index.dimensions(),
            index.distanceFunction(),
            List.copyOf(attributes.values()));
    int filters = schema.filters().size();
    checkCount(SearchSchemaElement.Type.HASH, attributes.size() - filters, 1);
    checkCount(SearchSchemaElement.Type.INLINE_FILTER, filters, FILTERS_MAX);
    return schema;
  }

  private static void checkCount(SearchSchemaElement.Type type, int count, int countMax) {
    if (count > countMax) {
      throw ApiException.invalidValues(
          "Value '%d' at 'SearchSchema' failed to satisfy constraint: Member must have %s count"
                  .formatted(count, type)
              + " less than or equal to "
              + countMax);
    }
  }

  static VectorIndexDraft draft(
      VectorIndexSpecification index, VectorSchema schema, KeySchema tableKey) {
    SearchAttribute hash = schema.hash();
    KeyAttribute partitionKey =
        hash == null
            ? tableKey.partitionKey()
            : new KeyAttribute(hash.name(), KeyType.HASH, hash.type());
    return new VectorIndexDraft(
        index.indexName(),
        new KeySchema(partitionKey, null),
        IndexRules.projection(index.projection()),
        schema);
  }

  private static ApiException conflict(VectorIndexSpecification index, String rule) {
    return ApiException.invalidValues(
        "Conflicting attribute definition for '" + index.vectorAttribute() + "'. " + rule);
  }
}
