package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A WHERE clause that selects one item: the item's key, with types not yet checked, and the other
 * conditions.
 *
 * <p>Source: AWS, "PartiQL update statements for DynamoDB", and responses of AWS.
 *
 * @param rest the other conditions; null if there are none
 */
public record ItemCondition(Item key, @Nullable Condition rest) {

  /**
   * The item that UPDATE or DELETE writes.
   *
   * @throws ExpressionException with AWS's message if the clause does not select one item
   */
  public static ItemCondition ofWrite(@Nullable Condition where, KeySchema schema) {
    Split split = Split.of(where, schema, false);
    KeyPaths.checkTests(split.rest, schema);
    if (!split.isComplete(schema)) {
      throw new ExpressionException(
          "Where clause does not contain a mandatory equality on all key attributes");
    }
    if (!split.contradictions.isEmpty()) {
      throw new ExpressionException(
          "Multiple conditions on same key "
              + split.contradictions.getFirst()
              + ". Only single item Update/Insert/Delete are supported");
    }
    // Like AWS, report the sort key first.
    for (KeyAttribute attribute : schema.attributes().reversed()) {
      checkType(attribute, Objects.requireNonNull(split.key.get(attribute.name())));
    }
    KeyPaths.checkOthers(split.rest, schema);
    return new ItemCondition(Item.of(split.key), joined(split.rest));
  }

  /**
   * Checks that an item to be written has the key attributes of its table.
   *
   * @throws ExpressionException with AWS's message if not
   */
  public static void checkKey(Item item, KeySchema schema) {
    for (KeyAttribute attribute : schema.attributes()) {
      AttributeValue value = item.get(attribute.name());
      if (value == null) {
        throw new ExpressionException(
            "Key attribute should be present in the item: Key " + attribute.name());
      }
      checkType(attribute, value);
    }
  }

  static void checkType(KeyAttribute attribute, AttributeValue value) {
    if (value.type() != attribute.type()) {
      throw new ExpressionException(
          "Key attribute's data type should match its data type in table's schema: Key "
              + attribute.name());
    }
  }

  /**
   * The item that EXISTS checks. Null unless the clause selects one item and has other conditions.
   */
  public static @Nullable ItemCondition ofCheck(@Nullable Condition where, KeySchema schema) {
    Split split = Split.of(where, schema, false);
    Condition rest = joined(split.rest);
    return split.isComplete(schema) && rest != null
        ? new ItemCondition(Item.of(split.key), rest)
        : null;
  }

  /**
   * The key that a SELECT reads. Null unless the clause selects one item and has no other
   * conditions.
   */
  public static @Nullable Item ofRead(@Nullable Condition where, KeySchema schema) {
    Split split = Split.of(where, schema, true);
    return split.isComplete(schema) && split.rest.isEmpty() ? Item.of(split.key) : null;
  }

  /** The condition of INSERT: the item does not exist. */
  public static Condition noItem(KeySchema schema) {
    return exists(schema, false);
  }

  /** The condition of UPDATE: the item exists and satisfies the other conditions. */
  public Condition ofExisting(KeySchema schema) {
    Condition there = exists(schema, true);
    return rest == null ? there : new Conditions.AllOf(List.of(there, rest));
  }

  /** The condition of DELETE: the item does not exist or satisfies the other conditions. */
  public @Nullable Condition ofAny(KeySchema schema) {
    return rest == null ? null : new Conditions.AnyOf(List.of(exists(schema, false), rest));
  }

  /** Whether the item exists, checked by its partition key, which every item has. */
  private static Condition exists(KeySchema schema, boolean wanted) {
    return new Conditions.Exists(new Path(schema.partitionKey().name(), List.of()), wanted);
  }

  private static @Nullable Condition joined(List<Condition> parts) {
    return parts.size() > 1 ? new Conditions.AllOf(parts) : parts.isEmpty() ? null : parts.get(0);
  }

  /** The parts of a clause that are combined by AND. */
  private static final class Split {
    private final Map<String, AttributeValue> key = new LinkedHashMap<>();
    private final List<Condition> rest = new ArrayList<>();

    /**
     * Key attributes that are compared with a second value. That comparison is also in {@link
     * #rest}.
     */
    private final List<String> contradictions = new ArrayList<>();

    private final KeySchema schema;
    private final boolean takesMembership;

    private Split(KeySchema schema, boolean takesMembership) {
      this.schema = schema;
      this.takesMembership = takesMembership;
    }

    /**
     * Splits {@code where}.
     *
     * @param takesMembership whether IN with a single value counts as an equality
     */
    static Split of(@Nullable Condition where, KeySchema schema, boolean takesMembership) {
      Split split = new Split(schema, takesMembership);
      if (where != null) {
        split.take(where);
      }
      return split;
    }

    boolean isComplete(KeySchema schema) {
      return key.size() == schema.attributes().size();
    }

    private void take(Condition condition) {
      switch (condition) {
        case Conditions.AllOf(List<Condition> parts) -> parts.forEach(this::take);
        case Conditions.Compare(Comparator comparator, Operand left, Operand right)
            when comparator == Comparator.EQUAL -> {
          if (left instanceof Operand.Literal) {
            takeEquality(condition, right, left);
          } else {
            takeEquality(condition, left, right);
          }
        }
        case Conditions.In(Operand operand, List<Operand> candidates)
            when takesMembership && candidates.size() == 1 ->
            takeEquality(condition, operand, candidates.getFirst());
        case Condition other -> rest.add(other);
      }
    }

    private void takeEquality(Condition condition, Operand attribute, Operand value) {
      if (!(attribute instanceof Operand.OfPath(Path path)
          && path.rest().isEmpty()
          && schema.contains(path.top())
          && value instanceof Operand.Literal(AttributeValue literal))) {
        rest.add(condition);
        return;
      }
      AttributeValue known = key.putIfAbsent(path.top(), literal);
      if (known != null && !known.equals(literal)) {
        contradictions.add(path.top());
        rest.add(condition);
      }
    }
  }
}
