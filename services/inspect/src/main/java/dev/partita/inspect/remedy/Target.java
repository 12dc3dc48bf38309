package dev.partita.inspect.remedy;

import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ProjectionType;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The table or index that a remedy reads.
 *
 * @param index empty for the table itself
 */
public record Target(String index, KeySchema key, ProjectedAttributes projection, Kind kind) {
  /** AWS's limit for the NonKeyAttributes of one index. */
  private static final int INCLUDED_MAX = 20;

  /** What it is, and whether it exists. */
  public enum Kind {
    TABLE,
    LOCAL,
    GLOBAL,
    /** A global index to add. */
    NEW,
    /** A global index in place of the one of this name. */
    REPLACEMENT
  }

  /** An existing table or index. */
  public static Target of(ResourceUse resource) {
    Kind kind =
        resource.index().isEmpty() ? Kind.TABLE : resource.isLocal() ? Kind.LOCAL : Kind.GLOBAL;
    return new Target(resource.index(), resource.key(), resource.projected(), kind);
  }

  /** The smallest projection that has these attributes besides the keys. */
  public static ProjectedAttributes projectionOf(Collection<String> attributes) {
    if (attributes.size() > INCLUDED_MAX) {
      return new ProjectedAttributes(ProjectionType.ALL, List.of());
    }
    return new ProjectedAttributes(
        attributes.isEmpty() ? ProjectionType.KEYS_ONLY : ProjectionType.INCLUDE,
        List.copyOf(attributes));
  }

  /** Whether it must be created. */
  public boolean isMissing() {
    return kind == Kind.NEW || kind == Kind.REPLACEMENT;
  }

  /** Whether it supports consistent reads. */
  public boolean isConsistent() {
    return kind == Kind.TABLE || kind == Kind.LOCAL;
  }

  /** Its KeySchema in the API. */
  public List<Map<String, Object>> keySchema() {
    return key.attributes().stream()
        .map(each -> attribute(each, "KeyType", each.keyType()))
        .toList();
  }

  /** The AttributeDefinitions of its key. */
  public List<Map<String, Object>> attributeDefinitions() {
    return key.attributes().stream()
        .map(each -> attribute(each, "AttributeType", each.type()))
        .toList();
  }

  private static Map<String, Object> attribute(
      KeyAttribute attribute, String member, Enum<?> value) {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("AttributeName", attribute.name());
    tree.put(member, value.name());
    return tree;
  }

  /** The index as in CreateTable. */
  public Map<String, Object> definition() {
    Map<String, Object> projected = new LinkedHashMap<>();
    projected.put("ProjectionType", projection.type().name());
    if (!projection.nonKeyAttributes().isEmpty()) {
      projected.put("NonKeyAttributes", projection.nonKeyAttributes());
    }
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("IndexName", index);
    tree.put("KeySchema", keySchema());
    tree.put("Projection", projected);
    return tree;
  }
}
