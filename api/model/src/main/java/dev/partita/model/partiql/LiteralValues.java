package dev.partita.model.partiql;

import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.ItemSizes;
import dev.partita.model.NumberRuleException;
import dev.partita.model.SetMembers;
import dev.partita.model.expression.ExpressionException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Converts literals to attribute values. Errors contain the position within the value, starting
 * from {@code root}.
 */
final class LiteralValues {
  private static final String UNSUPPORTED_ELEMENT =
      "Unsupported data type in Bag. DynamoDB only supports either numbers or strings in bags";

  private LiteralValues() {}

  /** Whether {@code expression} is a literal. It may still contain errors. */
  static boolean isLiteral(Expression expression) {
    return switch (expression) {
      case Expression.Text _ -> true;
      case Expression.Numeral _ -> true;
      case Expression.NegativeZero _ -> true;
      case Expression.Ion _ -> true;
      case Expression.Truth _ -> true;
      case Expression.Null _ -> true;
      case Expression.ListOf _ -> true;
      case Expression.Bag _ -> true;
      case Expression.Tuple _ -> true;
      case Expression _ -> false;
    };
  }

  /**
   * The value of {@code literal}.
   *
   * @throws ExpressionException with AWS's message if it is invalid
   */
  static AttributeValue of(Expression literal) {
    return of(literal, "root", 1);
  }

  private static AttributeValue of(Expression literal, String place, int level) {
    if (level > ItemSizes.LEVELS_MAX) {
      throw new ExpressionException("Nesting Levels have exceeded supported limits under " + place);
    }
    return switch (literal) {
      case Expression.Text(SqlToken _, String value) -> new AttributeValue.StringValue(value);
      case Expression.Numeral(SqlToken _, BigDecimal value) ->
          new AttributeValue.NumberValue(number(value, place));
      case Expression.NegativeZero(SqlToken token) -> throw negativeZero(token, place);
      case Expression.Truth(SqlToken _, boolean value) -> AttributeValue.BooleanValue.of(value);
      case Expression.Null _ -> AttributeValue.NullValue.NULL;
      case Expression.ListOf(SqlToken _, List<Expression> elements) -> {
        List<AttributeValue> values = new ArrayList<>(elements.size());
        for (Expression element : elements) {
          values.add(of(element, place + "[" + values.size() + "]", level + 1));
        }
        yield new AttributeValue.ListValue(values);
      }
      case Expression.Tuple(SqlToken _, List<Expression.Entry> entries) -> {
        Map<String, AttributeValue> values = LinkedHashMap.newLinkedHashMap(entries.size());
        for (Expression.Entry entry : entries) {
          String name = name(entry);
          if (values.put(name, of(entry.value(), place + "." + name, level + 1)) != null) {
            throw repeated(name);
          }
        }
        yield new AttributeValue.MapValue(values);
      }
      case Expression.Bag(SqlToken _, List<Expression> elements) -> set(elements, place);
      case Expression.Ion(SqlToken token, String text) ->
          throw StatementFaults.at(
              "Ion Literals are not supported: " + IonTypes.of(text) + " under key " + place,
              token);
      case Expression other -> throw unsupported(other, place);
    };
  }

  /** The name of an entry, which must be a string. */
  static String name(Expression.Entry entry) {
    if (entry.name() instanceof Expression.Text(SqlToken ignored, String name)) {
      return name;
    }
    throw StatementFaults.at(
        "Tuple keys must be of type String. Actual type: "
            + ExpressionNames.of(entry.name())
            + " under root",
        entry.name().token());
  }

  /** The error for a tuple with a duplicate name. */
  static ExpressionException repeated(String name) {
    return new ExpressionException("An attribute is given more than once: " + name);
  }

  /** The error for an expression where only a literal is allowed. */
  static ExpressionException unsupported(Expression expression, String place) {
    String what =
        expression instanceof Expression.Name(SqlToken token, String name)
                && token.length() == name.length()
            ? name // Without quotes.
            : ExpressionNames.of(expression);
    return StatementFaults.at(
        "Unsupported data type: " + what + " under key " + place, expression.token());
  }

  private static ExpressionException negativeZero(SqlToken token, String place) {
    return StatementFaults.at("Negative zero decimal is not supported under key " + place, token);
  }

  private static DecimalNumber number(BigDecimal value, String place) {
    try {
      return DecimalNumber.parseOlder(value.toString());
    } catch (NumberRuleException wrong) {
      throw new ExpressionException(wrong.getMessage() + " under " + place);
    }
  }

  private static AttributeValue set(List<Expression> elements, String place) {
    if (elements.isEmpty()) {
      throw new ExpressionException("Empty bags are not supported");
    }
    return switch (elements.getFirst()) {
      case Expression.Text _ -> stringSet(elements);
      case Expression.Numeral _ -> numberSet(elements, place);
      case Expression.NegativeZero _ -> numberSet(elements, place);
      case Expression other -> throw StatementFaults.at(UNSUPPORTED_ELEMENT, other.token());
    };
  }

  private static AttributeValue stringSet(List<Expression> elements) {
    Set<String> values = LinkedHashSet.newLinkedHashSet(elements.size());
    StringJoiner written = new StringJoiner(", ", "[", "]");
    for (Expression element : elements) {
      if (!(element instanceof Expression.Text(SqlToken ignored, String value))) {
        throw unsupportedElement();
      }
      values.add(value);
      written.add(value);
    }
    if (values.size() < elements.size()) {
      throw ExpressionException.invalidValues(
          "Input collection " + written + " contains duplicates.");
    }
    return new AttributeValue.StringSetValue(SetMembers.ofStrings(values));
  }

  private static AttributeValue numberSet(List<Expression> elements, String place) {
    Set<DecimalNumber> values = LinkedHashSet.newLinkedHashSet(elements.size());
    StringJoiner written = new StringJoiner(", ", "[", "]");
    for (Expression element : elements) {
      if (element instanceof Expression.NegativeZero(SqlToken token)) {
        throw negativeZero(token, place);
      }
      if (!(element instanceof Expression.Numeral(SqlToken ignored, BigDecimal value))) {
        throw unsupportedElement();
      }
      values.add(number(value, place));
      written.add(value.toString());
    }
    if (values.size() < elements.size()) {
      throw ExpressionException.invalidValues(
          "Input collection " + written + " contains duplicates! under " + place);
    }
    return new AttributeValue.NumberSetValue(SetMembers.ofNumbers(values));
  }

  private static ExpressionException unsupportedElement() {
    return new ExpressionException(UNSUPPORTED_ELEMENT);
  }
}
