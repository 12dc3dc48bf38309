package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.AttributeValue.ListValue;
import dev.partita.model.Item;
import dev.partita.model.ItemSizes;
import dev.partita.model.ValueOrder;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An item while a condition or update is evaluated on it. Repeated operators reuse earlier results,
 * so that the time stays proportional to the size of the item: an attribute of a large item is
 * decoded once, and a long list is searched by hash from the second time on. For all other
 * operators, the total effort is limited.
 */
final class EvaluatedItem {
  /** The maximum number of bytes per evaluation: 80 operators that each read an item of 400 KB. */
  static final long BYTES_MAX = 80L * ItemSizes.ITEM_SIZE_MAX;

  /** From this size on, decoded attributes are kept. */
  private static final int LARGE_BYTES = 4 << 10;

  /** After this number of lookups, all attributes are decoded at once. */
  private static final int SINGLE_LOOKUPS_MAX = 8;

  private static final int SHORT_LIST_LENGTH = 32;

  /** The assumed cost of a list element whose size does not matter. */
  private static final int ELEMENT_BYTES = 8;

  private final Item item;
  private final EvaluationCost cost;
  private final boolean large;
  private long bytes;
  private int lookups;

  /** For a large item: the attributes looked up so far; missing ones are null. */
  private @Nullable Map<String, @Nullable AttributeValue> known;

  /** For a large item: all attributes, after many lookups. */
  private @Nullable Map<String, AttributeValue> all;

  /** The lists that were searched, by identity. */
  private @Nullable IdentityHashMap<ListValue, SearchedList> lists;

  /** The sizes of lists, maps and sets, by identity. */
  private @Nullable IdentityHashMap<AttributeValue, Integer> sizes;

  EvaluatedItem(Item item, EvaluationCost cost) {
    this.item = item;
    this.cost = cost;
    this.large = item.isEncoded() && item.retainedBytes() > LARGE_BYTES;
  }

  EvaluatedItem(Item item) {
    this(item, new EvaluationCost());
  }

  /** The value of a top-level attribute, or null. */
  @Nullable AttributeValue get(String name) {
    return large ? getOfLarge(name) : item.get(name);
  }

  private @Nullable AttributeValue getOfLarge(String name) {
    Map<String, @Nullable AttributeValue> found = known;
    if (found == null) {
      found = new HashMap<>();
      known = found;
    }
    if (found.containsKey(name)) {
      return found.get(name);
    }
    Map<String, AttributeValue> everything = everything();
    AttributeValue value = everything == null ? item.get(name) : everything.get(name);
    found.put(name, value);
    return value;
  }

  /** Whether the item has this top-level attribute. */
  boolean contains(String name) {
    if (!large) {
      return item.contains(name);
    }
    Map<String, AttributeValue> everything = everything();
    return everything == null ? item.contains(name) : everything.containsKey(name);
  }

  /** All attributes of a large item after many lookups; null before that. */
  private @Nullable Map<String, AttributeValue> everything() {
    lookups++;
    if (all == null && lookups > SINGLE_LOOKUPS_MAX) {
      all = item.attributes();
    }
    return all;
  }

  /**
   * Adds bytes that an operator has to read.
   *
   * @throws ExpressionException if the total exceeds {@link #BYTES_MAX}
   */
  void lookThrough(long more) {
    bytes += more;
    cost.add(more);
    if (bytes > BYTES_MAX) {
      throw new ExpressionException(
          "The expression takes too long on this item: its operators look through more than "
              + BYTES_MAX
              + " bytes");
    }
  }

  /** Adds the cost of comparing two values: at most the smaller of the two. */
  void compare(@Nullable AttributeValue left, @Nullable AttributeValue right) {
    if (left != null && right != null && left.type() == right.type()) {
      switch (left.type()) {
        case N, BOOL, NULL -> {}
        case S, B, L, M, SS, NS, BS -> lookThrough(Math.min(sizeOf(left), sizeOf(right)));
      }
    }
  }

  /** The size of a value. For a list, map or set it is computed only once. */
  int sizeOf(AttributeValue value) {
    return switch (value) {
      case AttributeValue.StringValue text -> text.value().length();
      case AttributeValue.BinaryValue binary -> binary.value().size();
      case AttributeValue.NumberValue _,
          AttributeValue.BooleanValue _,
          AttributeValue.NullValue _ ->
          1;
      case ListValue _,
          AttributeValue.MapValue _,
          AttributeValue.StringSetValue _,
          AttributeValue.NumberSetValue _,
          AttributeValue.BinarySetValue _ -> {
        IdentityHashMap<AttributeValue, Integer> worked = sizes;
        if (worked == null) {
          worked = new IdentityHashMap<>();
          sizes = worked;
        }
        yield worked.computeIfAbsent(value, ItemSizes::of);
      }
    };
  }

  /** Whether the list contains the element. */
  boolean hasElement(ListValue list, AttributeValue wanted) {
    if (list.values().size() <= SHORT_LIST_LENGTH || !ValueOrder.isOrdered(wanted.type())) {
      compare(list, list);
      return list.values().contains(wanted);
    }
    IdentityHashMap<ListValue, SearchedList> searched = lists;
    if (searched == null) {
      searched = new IdentityHashMap<>();
      lists = searched;
    }
    SearchedList known = searched.get(list);
    if (known == null) {
      searched.put(list, new SearchedList(list.values()));
      lookThrough((long) ELEMENT_BYTES * list.values().size());
      return list.values().contains(wanted);
    }
    if (!known.isIndexed(wanted.type())) {
      lookThrough((long) ELEMENT_BYTES * list.values().size());
    }
    return known.contains(wanted);
  }
}
