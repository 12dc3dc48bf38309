package dev.partita.model.expression;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A long list that is searched repeatedly. The elements of each ordered type are kept in a set. */
final class SearchedList {
  private final List<AttributeValue> elements;

  /**
   * Plain strings, numbers and byte strings, each type in its own set. They are comparable, so even
   * with deliberate hash collisions a search takes logarithmic time.
   */
  private final Map<AttributeType, Set<Object>> byType = new EnumMap<>(AttributeType.class);

  SearchedList(List<AttributeValue> elements) {
    this.elements = elements;
  }

  /** Whether there is already a set for this type. */
  boolean isIndexed(AttributeType type) {
    return byType.containsKey(type);
  }

  /** Whether the list contains {@code wanted}, which must have an ordered type. */
  boolean contains(AttributeValue wanted) {
    return byType.computeIfAbsent(wanted.type(), this::index).contains(bare(wanted));
  }

  private Set<Object> index(AttributeType type) {
    Set<Object> index = new HashSet<>();
    for (AttributeValue element : elements) {
      if (element.type() == type) {
        index.add(bare(element));
      }
    }
    return index;
  }

  private static Object bare(AttributeValue value) {
    return switch (value) {
      case AttributeValue.StringValue text -> text.value();
      case AttributeValue.NumberValue number -> number.value();
      case AttributeValue.BinaryValue binary -> binary.value();
      case AttributeValue.BooleanValue _,
          AttributeValue.NullValue _,
          AttributeValue.ListValue _,
          AttributeValue.MapValue _,
          AttributeValue.StringSetValue _,
          AttributeValue.NumberSetValue _,
          AttributeValue.BinarySetValue _ ->
          throw new IllegalArgumentException("No ordered type: " + value.type());
    };
  }
}
