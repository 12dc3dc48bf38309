package dev.partita.engine.operation.table.schema;

import dev.partita.engine.index.IndexDefinition;
import dev.partita.engine.metadata.GlobalIndexDraft;
import dev.partita.engine.metadata.IndexDraft;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.VectorIndexDraft;
import dev.partita.model.AttributeType;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.GlobalSecondaryIndex;
import dev.partita.model.api.KeySchemaElement;
import dev.partita.model.api.LocalSecondaryIndex;
import dev.partita.model.api.VectorIndexSpecification;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a new table and of its indexes. AWS looks at all keys and at the attribute
 * definitions before it looks at anything else of an index.
 */
public record TableSchemas(KeySchema key, List<IndexDraft> indexes) {
  private static final int LOCAL_INDEXES_MAX = 5;
  static final int GLOBAL_INDEXES_MAX = 20;

  /** What a CreateTable request asks for. */
  public static TableSchemas of(CreateTableRequest request, BillingMode billingMode) {
    if (request.attributeDefinitions() == null) {
      throw ApiException.invalidValues("Missing AttributeDefinitions");
    }
    List<KeySchemaElement> elements = request.keySchema();
    if (elements == null) {
      throw ApiException.invalidValues("Missing KeySchema");
    }
    Map<String, AttributeType> types = KeySchemas.types(request.attributeDefinitions());
    KeySchema key = KeySchemas.ofTable(elements, types);
    List<LocalSecondaryIndex> locals = request.localSecondaryIndexes();
    List<GlobalSecondaryIndex> globals = request.globalSecondaryIndexes();
    List<VectorIndexSpecification> vectors = request.vectorIndexes();
    if (locals == null && globals == null && vectors == null && types.size() != elements.size()) {
      throw ApiException.invalidValues(
          "Number of attributes in KeySchema does not exactly match number of attributes"
              + " defined in AttributeDefinitions");
    }
    checkNotEmpty(locals, "LocalSecondaryIndexes");
    checkNotEmpty(globals, "GlobalSecondaryIndexes");
    if (locals != null && key.sortKey() == null) {
      throw ApiException.invalidValues(
          "Table KeySchema does not have a range key, which is required when specifying a"
              + " LocalSecondaryIndex");
    }
    List<KeySchema> localKeys =
        orEmpty(locals).stream()
            .map(index -> KeySchemas.ofLocalIndex(index.keySchema(), types))
            .toList();
    List<KeySchema> globalKeys =
        orEmpty(globals).stream()
            .map(index -> KeySchemas.ofGlobalIndex(index.keySchema(), types))
            .toList();
    List<VectorIndexDraft> vectorDrafts =
        VectorIndexRules.drafts(orEmpty(vectors), types, key, billingMode);
    checkAllUsed(types, key, localKeys, globalKeys, orEmpty(vectors));
    Set<String> names = new HashSet<>();
    List<IndexDraft> indexes = new ArrayList<>();
    indexes.addAll(localIndexes(orEmpty(locals), localKeys, key, names));
    indexes.addAll(globalIndexes(orEmpty(globals), globalKeys, billingMode, names));
    vectorDrafts.forEach(draft -> checkNew(draft.name(), names));
    indexes.addAll(vectorDrafts);
    IndexRules.checkProjectedAttributes(List.of(), indexes);
    return new TableSchemas(key, List.copyOf(indexes));
  }

  private static <T> List<T> orEmpty(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }

  /** Refuses a list of indexes that is present but empty. */
  public static void checkNotEmpty(@Nullable List<?> indexes, String member) {
    if (indexes != null && indexes.isEmpty()) {
      throw ApiException.invalidValues("List of " + member + " is empty");
    }
  }

  private static void checkAllUsed(
      Map<String, AttributeType> types,
      KeySchema key,
      List<KeySchema> localKeys,
      List<KeySchema> globalKeys,
      List<VectorIndexSpecification> vectors) {
    Set<String> used = new TreeSet<>();
    vectors.forEach(index -> index.elements().forEach(each -> used.add(each.attributeName())));
    List<KeySchema> all = new ArrayList<>(localKeys);
    all.add(key);
    all.addAll(globalKeys);
    all.forEach(schema -> schema.attributes().forEach(attribute -> used.add(attribute.name())));
    if (used.size() != types.size()) {
      throw ApiException.invalidValues(
          "Some AttributeDefinitions are not used. AttributeDefinitions: "
              + types.keySet()
              + ", keys used: "
              + used);
    }
  }

  private static List<LocalIndex> localIndexes(
      List<LocalSecondaryIndex> indexes,
      List<KeySchema> keys,
      KeySchema tableKey,
      Set<String> names) {
    List<LocalIndex> definitions = new ArrayList<>(indexes.size());
    for (int place = 0; place < indexes.size(); place++) {
      LocalSecondaryIndex index = indexes.get(place);
      KeySchema key = keys.get(place);
      if (key.sortKey() == null) {
        throw ApiException.invalidValues(
            "Index KeySchema does not have a range key for index: " + index.indexName());
      }
      String hash = key.partitionKey().name();
      if (!hash.equals(tableKey.partitionKey().name())) {
        throw ApiException.invalidValues(
            "Index KeySchema does not have the same leading hash key as table KeySchema for"
                + " index: "
                + index.indexName()
                + ". index hash key: "
                + hash
                + ", table hash key: "
                + tableKey.partitionKey().name());
      }
      definitions.add(
          new LocalIndex(
              new IndexDefinition(
                  index.indexName(), place + 1, key, IndexRules.projection(index.projection()))));
      checkNew(index.indexName(), names);
    }
    if (indexes.size() > LOCAL_INDEXES_MAX) {
      throw ApiException.invalidValues(
          "Number of LocalSecondaryIndexes exceeds per-table limit of " + LOCAL_INDEXES_MAX);
    }
    return definitions;
  }

  private static List<GlobalIndexDraft> globalIndexes(
      List<GlobalSecondaryIndex> indexes,
      List<KeySchema> keys,
      BillingMode billingMode,
      Set<String> names) {
    List<GlobalIndexDraft> drafts = new ArrayList<>(indexes.size());
    for (int place = 0; place < indexes.size(); place++) {
      GlobalSecondaryIndex index = indexes.get(place);
      drafts.add(
          IndexThroughputRules.draft(
              index, keys.get(place), IndexRules.projection(index.projection()), billingMode));
      checkNew(index.indexName(), names);
    }
    if (indexes.size() > GLOBAL_INDEXES_MAX) {
      throw ApiException.invalidValues(
          "GlobalSecondaryIndex count exceeds the per-table limit of " + GLOBAL_INDEXES_MAX);
    }
    return drafts;
  }

  private static void checkNew(String name, Set<String> names) {
    if (!names.add(name)) {
      throw ApiException.invalidValues("Duplicate index name: " + name);
    }
  }
}
