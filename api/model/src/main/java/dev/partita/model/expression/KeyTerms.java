package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.api.ComparisonOperator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Divides a KeyConditionExpression, which can be any condition by its grammar, into terms. An
 * instance is used once.
 */
final class KeyTerms {
  private static final String SUBJECT = "KeyConditionExpression";

  private final Map<String, KeyTerm> terms = new LinkedHashMap<>();

  private KeyTerms() {}

  /** The terms by attribute name. */
  static Map<String, KeyTerm> of(Condition condition) {
    KeyTerms taken = new KeyTerms();
    taken.take(condition);
    return taken.terms;
  }

  private void take(Condition condition) {
    switch (condition) {
      case Conditions.AllOf(List<Condition> parts) -> parts.forEach(this::take);
      case Conditions.AnyOf _,
          Conditions.Not _,
          Conditions.In _,
          Conditions.Exists _,
          Conditions.HasType _,
          Conditions.Contains _,
          Conditions.LegacyFilter _ ->
          throw invalidOperator();
      case Conditions.Compare compare -> take(compare);
      case Conditions.Between between -> {
        checkKeyFirst("BETWEEN", between.operand());
        add(ComparisonOperator.BETWEEN, List.of(between.operand(), between.low(), between.high()));
      }
      case Conditions.BeginsWith beginsWith -> {
        checkKeyFirst("begins_with", beginsWith.operand());
        add(ComparisonOperator.BEGINS_WITH, List.of(beginsWith.operand(), beginsWith.prefix()));
      }
    }
  }

  private void take(Conditions.Compare compare) {
    Comparator comparator =
        compare.left() instanceof Operand.Literal
            ? compare.comparator().exchanged()
            : compare.comparator();
    ComparisonOperator operator =
        switch (comparator) {
          case EQUAL -> ComparisonOperator.EQ;
          case LESS -> ComparisonOperator.LT;
          case LESS_OR_EQUAL -> ComparisonOperator.LE;
          case GREATER -> ComparisonOperator.GT;
          case GREATER_OR_EQUAL -> ComparisonOperator.GE;
          case NOT_EQUAL -> throw invalidOperator();
        };
    add(operator, List.of(compare.left(), compare.right()));
  }

  private static void checkKeyFirst(String operator, Operand first) {
    if (first instanceof Operand.Literal) {
      throw new ExpressionException(
          "Invalid condition in "
              + SUBJECT
              + ": "
              + operator
              + " operator must have the key attribute as its first operand");
    }
  }

  private void add(ComparisonOperator operator, List<Operand> operands) {
    String name = null;
    List<AttributeValue> values = new ArrayList<>(2);
    for (Operand operand : operands) {
      switch (operand) {
        case Operand.OfPath(Path path) -> name = keyName(path, name);
        case Operand.Literal(AttributeValue value) -> values.add(value);
        case Operand.Size _ -> throw nested();
        case Operand.Truth _ -> throw nested();
      }
    }
    if (name == null) {
      throw new ExpressionException(
          "Invalid condition in " + SUBJECT + ": No key attribute specified");
    }
    if (terms.put(name, new KeyTerm(operator, values)) != null) {
      throw ExpressionKind.KEY_CONDITION.invalid(
          SUBJECT + "s must only contain one condition per key");
    }
  }

  private static String keyName(Path path, @Nullable String other) {
    if (other != null) {
      throw new ExpressionException(
          "Invalid condition in " + SUBJECT + ": Multiple attribute names used in one condition");
    }
    if (path.length() > 1) {
      throw ExpressionKind.KEY_CONDITION.invalid(
          SUBJECT + "s cannot have conditions on nested attributes");
    }
    return path.top();
  }

  private static ExpressionException nested() {
    return ExpressionKind.KEY_CONDITION.invalid(SUBJECT + "s cannot contain nested operations");
  }

  private static ExpressionException invalidOperator() {
    return ExpressionKind.KEY_CONDITION.invalid("Invalid operator used in " + SUBJECT);
  }
}
