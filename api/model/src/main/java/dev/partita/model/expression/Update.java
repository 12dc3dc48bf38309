package dev.partita.model.expression;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** An UpdateExpression or AttributeUpdates without placeholders. Immutable. */
public final class Update {
  private static final Update NONE = of(new PathTree<>(), List.of(), false);

  private final PathTree<UpdateAction> tree;
  private final boolean createsItem;
  private final boolean setsTooMuch;

  private Update(PathTree<UpdateAction> tree, boolean createsItem, boolean setsTooMuch) {
    this.tree = tree;
    this.createsItem = createsItem;
    this.setsTooMuch = setsTooMuch;
  }

  /** An update with these actions, which are the leaves of {@code tree}. */
  static Update of(PathTree<UpdateAction> tree, List<UpdateAction> actions, boolean setsTooMuch) {
    boolean creates = actions.isEmpty();
    for (UpdateAction action : actions) {
      creates |= action instanceof UpdateAction.Put || action instanceof UpdateAction.Add;
    }
    return new Update(tree, creates, setsTooMuch);
  }

  /**
   * An update without changes: an UpdateItem without an expression, which only creates a missing
   * item.
   */
  public static Update none() {
    return NONE;
  }

  /**
   * Whether the SET clauses alone are larger than an item may be. Counts the attribute names, and
   * each value as often as it is used. Only UpdateItem refuses this, whatever the size of the
   * resulting item.
   *
   * <p>Source: paritysuite/dynamodb-conformance, limits/itemSizeBySurface, measured on AWS in
   * November 2026.
   */
  public boolean setsTooMuch() {
    return setsTooMuch;
  }

  /**
   * Checks that the update changes no key attribute.
   *
   * @throws ExpressionException with AWS's message if it does
   */
  public void checkKeys(KeySchema schema) {
    for (KeyAttribute attribute : schema.attributes()) {
      if (tree.names().containsKey(attribute.name())) {
        throw ExpressionException.invalidValues(
            "Cannot update attribute " + attribute.name() + ". This attribute is part of the key");
      }
    }
  }

  /** The actions by path. */
  PathTree<UpdateAction> tree() {
    return tree;
  }

  /** The names of the top-level attributes that the update changes. */
  public Set<String> topLevelAttributes() {
    return Collections.unmodifiableSet(tree.names().keySet());
  }

  /**
   * Whether it changes a part of the top-level attribute {@code name}, but not the whole attribute.
   */
  public boolean reachesInto(String name) {
    PathTree<UpdateAction> node = tree.names().get(name);
    return node != null && node.leaf() == null;
  }

  /**
   * What is known about the new value of a top-level attribute from the request alone.
   *
   * @param type its type, or that of the operand of ADD or DELETE
   * @param literal the value itself; null if it is the result of an operation
   */
  public record Foreseen(AttributeType type, @Nullable AttributeValue literal) {}

  /**
   * What is known about the new value of {@code name}; null if it depends on the item or there is
   * none.
   */
  public @Nullable Foreseen foreseen(String name) {
    PathTree<UpdateAction> node = tree.names().get(name);
    UpdateAction action = node == null ? null : node.leaf();
    return switch (action) {
      case null -> null;
      case UpdateAction.Put put -> put.value().foreseen();
      case UpdateAction.Add add -> new Foreseen(add.operand().type(), null);
      case UpdateAction.Delete delete -> new Foreseen(delete.operand().type(), null);
      case UpdateAction.Remove _ -> null;
    };
  }

  /**
   * Whether the update creates a missing item. If not (it has only REMOVE and DELETE), do not write
   * the result of {@link #apply} for a missing item.
   */
  public boolean createsItem() {
    return createsItem;
  }

  /**
   * Returns the item after the update. All operands are evaluated on the old item.
   *
   * @param old null if there is no item
   * @param key the key attributes for creating a missing item
   * @throws ExpressionException with AWS's message if the update cannot be applied to this item
   */
  public Item apply(@Nullable Item old, Item key) {
    Item before = old == null ? Item.EMPTY : old;
    try (var _ = DecodeMemory.reserve(before)) {
      Map<String, AttributeValue> kept = (old == null ? key : old).attributes();
      Map<String, AttributeValue> after =
          LinkedHashMap.newLinkedHashMap(kept.size() + tree.names().size());
      after.putAll(kept);
      Change change = new Change(new EvaluatedItem(before), old == null);
      change.entries(tree.names(), after);
      return Item.of(after).compact();
    }
  }

  /**
   * The parts of {@code item} at the paths of this update; null if there are none. For the old item
   * this is UPDATED_OLD, for the new one UPDATED_NEW. List indices have their original meaning: an
   * element that was appended beyond the end is not found, and an element that moved to the index
   * of a removed one is.
   */
  public @Nullable Item touched(@Nullable Item item) {
    Item touched = item == null ? Item.EMPTY : Projection.project(tree, item);
    return touched.isEmpty() ? null : touched;
  }

  /**
   * Applies the update once.
   *
   * @param old the item before
   * @param missing whether there is no item; paths of removals need not exist then
   */
  private record Change(EvaluatedItem old, boolean missing) {

    /** Applies changes to {@code entries}, a private copy. */
    void entries(Map<String, PathTree<UpdateAction>> changes, Map<String, AttributeValue> entries) {
      for (Map.Entry<String, PathTree<UpdateAction>> change : changes.entrySet()) {
        AttributeValue current = entries.get(change.getKey());
        AttributeValue changed = value(change.getValue(), current);
        if (changed != null) {
          entries.put(change.getKey(), changed);
        } else if (current != null) {
          entries.remove(change.getKey());
        }
      }
    }

    private @Nullable AttributeValue value(
        PathTree<UpdateAction> change, @Nullable AttributeValue current) {
      UpdateAction action = change.leaf();
      if (action != null) {
        return action.apply(current, old);
      }
      SortedMap<Integer, PathTree<UpdateAction>> indices = change.indices();
      if (indices != null && current instanceof AttributeValue.ListValue list) {
        return new AttributeValue.ListValue(elements(indices, list.values()));
      }
      if (indices == null && current instanceof AttributeValue.MapValue map) {
        Map<String, AttributeValue> copy = new LinkedHashMap<>(map.values());
        entries(change.names(), copy);
        return new AttributeValue.MapValue(copy);
      }
      if (missing && onlyRemoves(change)) {
        return null;
      }
      throw invalidPath();
    }

    /**
     * Indices refer to the old list. Values set beyond its end are appended in the order of their
     * indices.
     */
    private List<AttributeValue> elements(
        SortedMap<Integer, PathTree<UpdateAction>> changes, List<AttributeValue> values) {
      List<AttributeValue> changed = new ArrayList<>(values.size() + changes.size());
      int copied = 0;
      for (Map.Entry<Integer, PathTree<UpdateAction>> change : changes.entrySet()) {
        int index = Math.min(change.getKey(), values.size());
        changed.addAll(values.subList(copied, index));
        AttributeValue current = index < values.size() ? values.get(index) : null;
        AttributeValue value = value(change.getValue(), current);
        if (value != null) {
          changed.add(value);
        }
        copied = Math.min(index + 1, values.size());
      }
      changed.addAll(values.subList(copied, values.size()));
      return changed;
    }

    private static boolean onlyRemoves(PathTree<UpdateAction> change) {
      UpdateAction action = change.leaf();
      if (action != null) {
        return action instanceof UpdateAction.Remove;
      }
      SortedMap<Integer, PathTree<UpdateAction>> indices = change.indices();
      return indices == null
          ? change.names().values().stream().allMatch(Change::onlyRemoves)
          : indices.values().stream().allMatch(Change::onlyRemoves);
    }
  }

  private static ExpressionException invalidPath() {
    return new ExpressionException(
        "The document path provided in the update expression is invalid for update");
  }
}
