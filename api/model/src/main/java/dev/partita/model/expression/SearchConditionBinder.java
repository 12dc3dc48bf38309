package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.expression.OperandSyntax.FunctionSyntax;
import dev.partita.model.expression.OperandSyntax.PathSyntax;
import dev.partita.model.expression.OperandSyntax.ValueSyntax;
import dev.partita.model.expression.SearchCondition.Operator;
import dev.partita.model.expression.SearchCondition.Term;
import java.util.List;

/**
 * Binds a SearchConditionExpression, a subset of the grammar of conditions.
 *
 * <p>Source: AWS, "Vector search", filter expressions.
 */
final class SearchConditionBinder {
  private static final ExpressionKind KIND = ExpressionKind.SEARCH_CONDITION;
  private static final int TERMS_MAX = 50;

  private final PlaceholderValues placeholders;

  SearchConditionBinder(PlaceholderValues placeholders) {
    this.placeholders = placeholders;
  }

  SearchCondition bind(ConditionSyntax syntax) {
    SearchCondition bound = condition(syntax);
    int terms = bound.terms().size();
    if (terms > TERMS_MAX) {
      throw KIND.invalid(
          "The expression contains too many conditions; number of conditions: %d, maximum: %d"
              .formatted(terms, TERMS_MAX));
    }
    // Operand counts, operand types and the bounds of BETWEEN follow the rules of all conditions.
    var _ = new ConditionBinder(KIND, placeholders).bind(syntax);
    return bound;
  }

  private SearchCondition condition(ConditionSyntax syntax) {
    return switch (syntax) {
      case ConditionSyntax.And(var parts) -> new SearchCondition.And(conditions(parts));
      case ConditionSyntax.Or(var parts) -> new SearchCondition.Or(conditions(parts));
      case ConditionSyntax.Not(var part) -> new SearchCondition.Not(condition(part));
      case ConditionSyntax.Comparison(var comparator, var left, var right) ->
          left instanceof ValueSyntax
              ? comparison(right, comparator.exchanged(), left)
              : comparison(left, comparator, right);
      case ConditionSyntax.Between(var operand, var low, var high) ->
          term(operand, Operator.BETWEEN, List.of(low, high));
      case ConditionSyntax.In(var operand, var candidates) ->
          term(operand, Operator.IN, candidates);
      case ConditionSyntax.Call(FunctionSyntax function) ->
          switch (function.name()) {
            case "attribute_exists" -> call(function, Operator.EXISTS);
            case "attribute_not_exists" -> call(function, Operator.NOT_EXISTS);
            default -> throw notAllowed(function);
          };
    };
  }

  private List<SearchCondition> conditions(List<ConditionSyntax> parts) {
    return parts.stream().map(this::condition).toList();
  }

  private Term comparison(OperandSyntax left, Comparator comparator, OperandSyntax right) {
    Operator operator =
        switch (comparator) {
          case EQUAL -> Operator.EQUAL;
          case NOT_EQUAL -> Operator.NOT_EQUAL;
          case LESS -> Operator.LESS;
          case LESS_OR_EQUAL -> Operator.LESS_OR_EQUAL;
          case GREATER -> Operator.GREATER;
          case GREATER_OR_EQUAL -> Operator.GREATER_OR_EQUAL;
        };
    return term(left, operator, List.of(right));
  }

  private Term call(FunctionSyntax function, Operator operator) {
    var _ = new ConditionBinder(KIND, placeholders).bind(new ConditionSyntax.Call(function));
    return term(function.operands().getFirst(), operator, List.of());
  }

  private Term term(OperandSyntax attribute, Operator operator, List<OperandSyntax> operands) {
    if (attribute instanceof FunctionSyntax function) {
      throw notAllowed(function);
    }
    Path path = attribute instanceof PathSyntax syntax ? placeholders.resolve(KIND, syntax) : null;
    List<AttributeValue> values = operands.stream().map(each -> value(each, operator)).toList();
    if (path == null) {
      throw KIND.invalid(
          "Invalid condition in SearchConditionExpression: No attribute name specified");
    }
    if (!path.rest().isEmpty()) {
      throw KIND.invalid("SearchConditionExpression cannot have conditions on nested attributes");
    }
    return new Term(path.top(), operator, values);
  }

  private AttributeValue value(OperandSyntax operand, Operator operator) {
    if (operand instanceof ValueSyntax value) {
      return placeholders.resolve(KIND, value);
    }
    if (operand instanceof FunctionSyntax function) {
      throw notAllowed(function);
    }
    String values = " expression attribute values (:value), not attribute names";
    throw KIND.invalid(
        switch (operator) {
          case IN -> "The IN operator list must contain only" + values;
          case BETWEEN -> "The BETWEEN operator bounds must be" + values;
          default ->
              "Invalid condition in SearchConditionExpression: Multiple attribute names used in"
                  + " one condition";
        });
  }

  private static ExpressionException notAllowed(FunctionSyntax function) {
    return KIND.invalid(
        "The function is not allowed in a search condition; function: " + function.name());
  }
}
