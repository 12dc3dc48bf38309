package dev.partita.model.expression;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.ItemSizes;
import dev.partita.model.NumberRuleException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An operand of SET, evaluated on the old item. */
sealed interface UpdateValue {

  /**
   * Returns the value.
   *
   * @throws ExpressionException with AWS's message if an attribute is missing or has the wrong type
   */
  AttributeValue evaluate(EvaluatedItem old);

  /** The size of all values in it that come from the request, each as often as it is used. */
  default long givenBytes() {
    return switch (this) {
      case Literal(AttributeValue literal) -> ItemSizes.of(literal);
      case OfPath _ -> 0;
      case IfNotExists(Path _, UpdateValue otherwise) -> otherwise.givenBytes();
      case ListAppend(UpdateValue first, UpdateValue second) ->
          first.givenBytes() + second.givenBytes();
      case Sum(UpdateValue left, UpdateValue right, boolean _) ->
          left.givenBytes() + right.givenBytes();
    };
  }

  /** What is known about the value without the item; null if nothing is. */
  default Update.@Nullable Foreseen foreseen() {
    return switch (this) {
      case Literal(AttributeValue literal) -> new Update.Foreseen(literal.type(), literal);
      case ListAppend _ -> new Update.Foreseen(AttributeType.L, null);
      case Sum _ -> new Update.Foreseen(AttributeType.N, null);
      case OfPath _, IfNotExists _ -> null;
    };
  }

  /** The value at a path, which must exist. */
  record OfPath(Path path) implements UpdateValue {
    @Override
    public AttributeValue evaluate(EvaluatedItem old) {
      AttributeValue value = path.find(old);
      if (value == null) {
        throw new ExpressionException(
            "The provided expression refers to an attribute that does not exist in the item");
      }
      return value;
    }
  }

  /** A value from the request. */
  record Literal(AttributeValue literal) implements UpdateValue {
    @Override
    public AttributeValue evaluate(EvaluatedItem old) {
      return literal;
    }
  }

  /** The value at a path; another value if it does not exist. */
  record IfNotExists(Path path, UpdateValue otherwise) implements UpdateValue {
    @Override
    public AttributeValue evaluate(EvaluatedItem old) {
      AttributeValue value = path.find(old);
      return value == null ? otherwise.evaluate(old) : value;
    }
  }

  /** The concatenation of two lists. */
  record ListAppend(UpdateValue first, UpdateValue second) implements UpdateValue {
    @Override
    public AttributeValue evaluate(EvaluatedItem old) {
      AttributeValue head = first.evaluate(old);
      AttributeValue tail = second.evaluate(old);
      if (head instanceof AttributeValue.ListValue(List<AttributeValue> before)
          && tail instanceof AttributeValue.ListValue(List<AttributeValue> after)) {
        int length = before.size() + after.size();
        old.lookThrough(length);
        List<AttributeValue> both = new ArrayList<>(length);
        both.addAll(before);
        both.addAll(after);
        return new AttributeValue.ListValue(both);
      }
      throw incorrectType();
    }
  }

  /** The sum of two numbers, or their difference if {@code negative}. */
  record Sum(UpdateValue left, UpdateValue right, boolean negative) implements UpdateValue {
    @Override
    public AttributeValue evaluate(EvaluatedItem old) {
      AttributeValue augend = left.evaluate(old);
      AttributeValue addend = right.evaluate(old);
      if (augend instanceof AttributeValue.NumberValue(DecimalNumber a)
          && addend instanceof AttributeValue.NumberValue(DecimalNumber b)) {
        return sum(a, b, negative);
      }
      throw incorrectType();
    }
  }

  /** Computes a sum or difference. */
  static AttributeValue sum(DecimalNumber augend, DecimalNumber addend, boolean negative) {
    try {
      return new AttributeValue.NumberValue(
          negative ? augend.subtract(addend) : augend.add(addend));
    } catch (NumberRuleException e) {
      throw new ExpressionException(e);
    }
  }

  /** The error for an operand in the item whose type does not fit the operator. */
  static ExpressionException incorrectType() {
    return new ExpressionException(
        "An operand in the update expression has an incorrect data type");
  }
}
