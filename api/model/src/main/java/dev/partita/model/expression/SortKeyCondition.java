package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import java.util.List;

/** A condition on a sort key. Its values have the key's type. */
public sealed interface SortKeyCondition {

  /** The sort key equals the value. */
  record Equal(AttributeValue value) implements SortKeyCondition {}

  /** The sort key is less than the value. */
  record Less(AttributeValue value) implements SortKeyCondition {}

  /** The sort key is less than or equal to the value. */
  record LessOrEqual(AttributeValue value) implements SortKeyCondition {}

  /** The sort key is greater than the value. */
  record Greater(AttributeValue value) implements SortKeyCondition {}

  /** The sort key is greater than or equal to the value. */
  record GreaterOrEqual(AttributeValue value) implements SortKeyCondition {}

  /**
   * The sort key is between the bounds, inclusive; {@code low} is not greater than {@code high}.
   */
  record Between(AttributeValue low, AttributeValue high) implements SortKeyCondition {}

  /** The sort key, a string or binary, begins with the prefix. */
  record BeginsWith(AttributeValue prefix) implements SortKeyCondition {}

  /** The values in the condition. */
  default List<AttributeValue> values() {
    return switch (this) {
      case Equal(AttributeValue value) -> List.of(value);
      case Less(AttributeValue value) -> List.of(value);
      case LessOrEqual(AttributeValue value) -> List.of(value);
      case Greater(AttributeValue value) -> List.of(value);
      case GreaterOrEqual(AttributeValue value) -> List.of(value);
      case Between(AttributeValue low, AttributeValue high) -> List.of(low, high);
      case BeginsWith(AttributeValue prefix) -> List.of(prefix);
    };
  }
}
