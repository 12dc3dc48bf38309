package dev.partita.model.partiql;

import dev.partita.model.AttributeValue;
import dev.partita.model.expression.Comparator;
import dev.partita.model.expression.ConditionSyntax;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.OperandSyntax;
import dev.partita.model.expression.OperandSyntax.FunctionSyntax;
import dev.partita.model.expression.OperandSyntax.LiteralSyntax;
import dev.partita.model.expression.OperandSyntax.TruthSyntax;
import dev.partita.model.expression.StatementBinding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Translates a WHERE clause. Like AWS, reports the first error in the order of the text (a number,
 * an operator, a missing parameter), and only then exceeded limits. An instance is used once.
 */
final class ConditionTranslator {
  /** AWS's limit on the number of values in one IN. */
  private static final int CANDIDATES_MAX = 100;

  /** AWS's limit on the operators of an expression. */
  private static final int OPERATORS_MAX = 300;

  /** DynamoDB's types by their names in PartiQL. IS MISSING is handled separately. */
  private static final Map<String, String> TYPES =
      Map.of(
          "null", "NULL",
          "boolean", "BOOL",
          "string", "S",
          "numeric", "N",
          "blob", "B",
          "list", "L",
          "struct", "M",
          "tuple", "M");

  private final int parameters;
  private int operators;

  /** The number of values of the first IN that has too many; 0 if there is none. */
  private int candidatesTooMany;

  private ConditionTranslator(int parameters) {
    this.parameters = parameters;
  }

  /**
   * Translates {@code where}.
   *
   * @param parameters the number of parameters in the request
   */
  static ConditionSyntax translate(Expression where, int parameters) {
    ConditionTranslator translator = new ConditionTranslator(parameters);
    ConditionSyntax condition =
        translator.condition(
            where, "WHERE clause must contain an expression that resolves to a boolean");
    if (translator.operators > OPERATORS_MAX) {
      throw StatementFaults.tooManyOperators();
    }
    if (translator.candidatesTooMany > 0) {
      throw new ExpressionException(
          "The IN operator is provided with too many operands; number of operands: "
              + translator.candidatesTooMany);
    }
    return condition;
  }

  /**
   * Translates {@code expression}, which must be a condition.
   *
   * @param otherwise the error if it is not
   */
  private ConditionSyntax condition(Expression expression, String otherwise) {
    return switch (expression) {
      case Expression.Operation operation -> operation(operation);
      case Expression.IsType is -> isType(is);
      case Expression.Call call -> call(call);
      case Expression other -> {
        operand(other);
        throw new ExpressionException(otherwise);
      }
    };
  }

  private ConditionSyntax operation(Expression.Operation operation) {
    List<Expression> operands = operation.operands();
    Comparator comparator = Comparator.ofSymbol(operation.operator());
    operators++;
    if (comparator != null) {
      return new ConditionSyntax.Comparison(
          comparator, operand(operands.get(0)), operand(operands.get(1)));
    }
    return switch (operation.operator()) {
      case "and" -> new ConditionSyntax.And(joined(operands));
      case "or" -> new ConditionSyntax.Or(joined(operands));
      case "not" ->
          new ConditionSyntax.Not(
              condition(operands.getFirst(), "The argument to NOT must be a Type or Expression"));
      case "between" ->
          new ConditionSyntax.Between(
              operand(operands.get(0)), operand(operands.get(1)), operand(operands.get(2)));
      case "in" -> membership(operands.get(0), operands.get(1));
      default ->
          throw new ExpressionException(
              "Unsupported operator in Condition Expression. Operator: " + operation.operator());
    };
  }

  private List<ConditionSyntax> joined(List<Expression> parts) {
    operators += parts.size() - 2; // one is already counted
    List<ConditionSyntax> conditions = new ArrayList<>(parts.size());
    for (Expression part : parts) {
      conditions.add(condition(part, "The arguments to AND/OR must be Expressions"));
    }
    return List.copyOf(conditions);
  }

  private ConditionSyntax membership(Expression member, Expression collection) {
    List<Expression> elements =
        switch (collection) {
          case Expression.ListOf list -> list.elements();
          case Expression.Bag bag -> bag.elements();
          case Expression other -> List.of();
        };
    if (elements.isEmpty()) {
      throw new ExpressionException(
          "IN operator must have a left hand argument of type Variable Reference and right hand"
              + " argument of type Seq with at least one member");
    }
    if (elements.size() > CANDIDATES_MAX && candidatesTooMany == 0) {
      candidatesTooMany = elements.size();
    }
    return new ConditionSyntax.In(operand(member), operands(elements));
  }

  private ConditionSyntax isType(Expression.IsType is) {
    boolean named =
        is.operand() instanceof Expression.Name || is.operand() instanceof Expression.Path;
    if (!named && !LiteralValues.isLiteral(is.operand())) {
      throw new ExpressionException(
          "The left hand side argument to IS must be a Variable Reference, Literal, or Path");
    }
    operators++;
    OperandSyntax operand = operand(is.operand());
    if (is.type().equals("missing")) {
      return new ConditionSyntax.Call(new FunctionSyntax("attribute_not_exists", List.of(operand)));
    }
    String type = TYPES.get(is.type());
    if (type == null) {
      throw StatementFaults.at(
          "Unsupported data type for IS operator: "
              + TypeNames.ofSyntax(is.type())
              + ". Supported data types are [MISSING, NULL, BOOLEAN, BLOB, STRING, NUMERIC, STRUCT,"
              + " TUPLE, LIST]",
          is.operand().token());
    }
    OperandSyntax name = new LiteralSyntax(new AttributeValue.StringValue(type));
    return new ConditionSyntax.Call(new FunctionSyntax("attribute_type", List.of(operand, name)));
  }

  private ConditionSyntax call(Expression.Call call) {
    operators++;
    FunctionSyntax function = new FunctionSyntax(call.function(), operands(call.operands()));
    if (!Functions.isCondition(call.function())) {
      throw Functions.unrecognized(call);
    }
    if (call.function().equals("size")) {
      throw new ExpressionException(
          "The function is not allowed to be used this way in an expression; function: size");
    }
    return new ConditionSyntax.Call(function);
  }

  private List<OperandSyntax> operands(List<Expression> expressions) {
    List<OperandSyntax> operands = new ArrayList<>(expressions.size());
    for (Expression expression : expressions) {
      operands.add(operand(expression));
    }
    return List.copyOf(operands);
  }

  private OperandSyntax operand(Expression expression) {
    if (LiteralValues.isLiteral(expression)) {
      return new LiteralSyntax(LiteralValues.of(expression));
    }
    OperandSyntax path = SqlPaths.of(expression);
    if (path != null) {
      return path;
    }
    return switch (expression) {
      case Expression.Parameter(SqlToken _, int position) -> {
        if (position >= parameters) {
          throw StatementFaults.parameterMissing();
        }
        yield StatementBinding.parameter(position);
      }
      case Expression.Call call when call.function().equals("size") -> {
        operators++;
        yield new FunctionSyntax("size", operands(call.operands()));
      }
      case Expression.Missing _ ->
          throw new ExpressionException("MISSING must be compared using IS operator");
      case Expression.Select select ->
          throw StatementFaults.unsupportedToken("SELECT", select.token());
      case Expression.Insert _ -> throw misplaced(expression);
      case Expression.Update _ -> throw misplaced(expression);
      case Expression.Delete _ -> throw misplaced(expression);
      case Expression other -> new TruthSyntax(condition(other, "Unsupported condition"));
    };
  }

  private static ExpressionException misplaced(Expression statement) {
    return StatementFaults.at(
        "Unsupported condition: " + ExpressionNames.of(statement), statement.token());
  }
}
