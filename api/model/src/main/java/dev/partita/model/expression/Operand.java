package dev.partita.model.expression;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import org.jspecify.annotations.Nullable;

/** An operand of a condition, without placeholders. */
sealed interface Operand {

  /** Its value for {@code item}, or null if there is none. */
  @Nullable AttributeValue value(EvaluatedItem item);

  /** Its type if that does not depend on the item; otherwise null. */
  @Nullable AttributeType knownType();

  /** The value at a document path. */
  record OfPath(Path path) implements Operand {
    @Override
    public @Nullable AttributeValue value(EvaluatedItem item) {
      return path.find(item);
    }

    @Override
    public @Nullable AttributeType knownType() {
      return null;
    }
  }

  /** A value from the request. */
  record Literal(AttributeValue literal) implements Operand {
    @Override
    public AttributeValue value(EvaluatedItem item) {
      return literal;
    }

    @Override
    public AttributeType knownType() {
      return literal.type();
    }
  }

  /** The result of a condition as a value. Only statements can compare it. */
  record Truth(Condition condition) implements Operand {
    @Override
    public AttributeValue value(EvaluatedItem item) {
      return AttributeValue.BooleanValue.of(condition.holds(item));
    }

    @Override
    public AttributeType knownType() {
      return AttributeType.BOOL;
    }
  }

  /**
   * The function size: the number of characters, bytes or elements. Numbers, booleans and null have
   * no size.
   */
  record Size(Operand operand) implements Operand {
    @Override
    public @Nullable AttributeValue value(EvaluatedItem item) {
      AttributeValue value = operand.value(item);
      return value == null ? null : sizeOf(value);
    }

    @Override
    public AttributeType knownType() {
      return AttributeType.N;
    }

    private static @Nullable AttributeValue sizeOf(AttributeValue value) {
      return switch (value) {
        case AttributeValue.StringValue text -> number(text.value().length());
        case AttributeValue.BinaryValue bytes -> number(bytes.value().size());
        case AttributeValue.ListValue list -> number(list.values().size());
        case AttributeValue.MapValue map -> number(map.values().size());
        case AttributeValue.StringSetValue set -> number(set.values().size());
        case AttributeValue.NumberSetValue set -> number(set.values().size());
        case AttributeValue.BinarySetValue set -> number(set.values().size());
        case AttributeValue.NumberValue _ -> null;
        case AttributeValue.BooleanValue _ -> null;
        case AttributeValue.NullValue _ -> null;
      };
    }

    private static AttributeValue number(int size) {
      return new AttributeValue.NumberValue(DecimalNumber.of(size));
    }
  }
}
