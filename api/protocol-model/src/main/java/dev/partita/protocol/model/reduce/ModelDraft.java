package dev.partita.protocol.model.reduce;

import dev.partita.json.TypedMembers;
import dev.partita.protocol.model.reduce.ShapeDraft.MemberDraft;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The operations and the shapes of their inputs, while the model is being reduced. */
final class ModelDraft {
  private static final String TRAIT = "smithy.api#";

  /** The first part of the header {@code X-Amz-Target}, up to the dot. */
  private static final String DYNAMODB = "DynamoDB_20120810";

  /** Sorted by name. */
  final Map<String, OperationDraft> operations = new TreeMap<>();

  final Map<String, ShapeDraft> shapes = new LinkedHashMap<>();

  /** An operation: the first part of its target, and the shape of its input. */
  record OperationDraft(String targetPrefix, String input) {}

  /** Takes the shapes that the inputs of the service's operations refer to, directly or not. */
  static ModelDraft of(TypedMembers<RuntimeException> smithy) {
    TypedMembers<RuntimeException> sources = smithy.object("shapes");
    ModelDraft model = new ModelDraft();
    String service =
        sources.names().stream()
            .filter(id -> "service".equals(sources.object(id).optional("type", String.class)))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException("the API model has no service"));
    ArrayDeque<String> waiting = new ArrayDeque<>();
    for (TypedMembers<RuntimeException> operation : sources.object(service).objects("operations")) {
      String id = target(operation);
      String input = target(sources.object(id).object("input"));
      model.operations.put(localName(id), new OperationDraft(DYNAMODB, localName(input)));
      waiting.add(input);
    }
    Set<String> seen = new LinkedHashSet<>(waiting);
    while (!waiting.isEmpty()) {
      String id = waiting.remove();
      TypedMembers<RuntimeException> source = sources.object(id);
      ShapeDraft shape = sources.has(id) ? shape(id, source) : prelude(id);
      model.shapes.put(shape.name, shape);
      for (String target : targetIds(source)) {
        if (seen.add(target)) {
          waiting.add(target);
        }
      }
    }
    return model;
  }

  /** The shape {@code name}; fails if there is none. */
  ShapeDraft shape(String name) {
    ShapeDraft shape = shapes.get(name);
    if (shape == null) {
      throw new IllegalArgumentException("no shape " + name);
    }
    return shape;
  }

  /** The text that the protocol loads. Shapes that nothing refers to any more are left out. */
  String text(String version) {
    StringBuilder out = new StringBuilder("partita-api-model\t2\t" + version + "\n");
    ArrayDeque<String> waiting = new ArrayDeque<>();
    operations.forEach((name, operation) -> {
      out.append("operation\t").append(name).append('\t').append(operation.targetPrefix());
      out.append('\t').append(operation.input()).append('\n');
      waiting.add(operation.input());
    });
    Set<String> seen = new LinkedHashSet<>(waiting);
    while (!waiting.isEmpty()) {
      ShapeDraft shape = shape(waiting.remove());
      shape.write(out);
      for (String target : shape.targets()) {
        if (seen.add(target)) {
          waiting.add(target);
        }
      }
    }
    return out.toString();
  }

  private static List<String> targetIds(TypedMembers<RuntimeException> source) {
    if ("enum".equals(source.optional("type", String.class))) {
      return List.of();
    }
    LinkedHashSet<String> ids = new LinkedHashSet<>();
    for (String role : List.of("member", "key", "value")) {
      if (source.has(role)) {
        ids.add(target(source.object(role)));
      }
    }
    TypedMembers<RuntimeException> members = source.object("members");
    for (String name : members.names()) {
      ids.add(target(members.object(name)));
    }
    return List.copyOf(ids);
  }

  private static ShapeDraft shape(String id, TypedMembers<RuntimeException> source) {
    ShapeDraft shape = new ShapeDraft(localName(id), source.required("type", String.class));
    TypedMembers<RuntimeException> traits = source.object("traits");
    bounds(shape, traits.object(TRAIT + "length"));
    bounds(shape, traits.object(TRAIT + "range"));
    if (traits.optional(TRAIT + "pattern", Object.class) instanceof String pattern) {
      shape.pattern = pattern;
    }
    if (source.has("member")) {
      shape.element = targetName(source.object("member"));
    }
    if (source.has("key")) {
      shape.key = targetName(source.object("key"));
      shape.element = targetName(source.object("value"));
    }
    TypedMembers<RuntimeException> members = source.object("members");
    for (String name : members.names()) {
      TypedMembers<RuntimeException> member = members.object(name);
      TypedMembers<RuntimeException> memberTraits = member.object("traits");
      if (shape.kind.equals("enum")) {
        shape.values.add(
            memberTraits.optional(TRAIT + "enumValue", Object.class) instanceof String value
                ? value
                : name);
      } else {
        boolean required = memberTraits.has(TRAIT + "required");
        shape.members.add(new MemberDraft(name, targetName(member), required));
      }
    }
    return shape;
  }

  private static void bounds(ShapeDraft shape, TypedMembers<RuntimeException> bounds) {
    Object min = bounds.optional("min", Object.class);
    if (min instanceof Integer || min instanceof Long) {
      shape.min = ((Number) min).longValue();
    }
    Object max = bounds.optional("max", Object.class);
    if (max instanceof Integer || max instanceof Long) {
      shape.max = ((Number) max).longValue();
    }
  }

  /** A predefined shape of Smithy, such as {@code smithy.api#String}. */
  private static ShapeDraft prelude(String id) {
    String name = localName(id);
    return switch (name) {
      case "String" -> new ShapeDraft(name, "string");
      case "Boolean", "PrimitiveBoolean" -> new ShapeDraft(name, "boolean");
      case "Integer", "PrimitiveInteger" -> new ShapeDraft(name, "integer");
      case "Long", "PrimitiveLong" -> new ShapeDraft(name, "long");
      case "Double", "PrimitiveDouble" -> new ShapeDraft(name, "double");
      case "Timestamp" -> new ShapeDraft(name, "timestamp");
      case "Blob" -> new ShapeDraft(name, "blob");
      default -> throw new IllegalArgumentException("unknown shape " + id);
    };
  }

  private static String targetName(TypedMembers<RuntimeException> reference) {
    return localName(target(reference));
  }

  private static String target(TypedMembers<RuntimeException> reference) {
    return reference.required("target", String.class);
  }

  private static String localName(String id) {
    return id.substring(id.indexOf('#') + 1);
  }
}
