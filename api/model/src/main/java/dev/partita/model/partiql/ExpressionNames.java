package dev.partita.model.partiql;

import java.util.List;
import java.util.Map;

/**
 * The names that AWS uses in messages for expressions that are not allowed in their place.
 *
 * <p>Source: the names of the nodes in PartiQL's open-source abstract syntax, which AWS's messages
 * contain.
 */
final class ExpressionNames {
  private static final Map<String, String> OPERATORS =
      Map.ofEntries(
          Map.entry("or", "Or"),
          Map.entry("and", "And"),
          Map.entry("not", "Not"),
          Map.entry("=", "Eq"),
          Map.entry("<>", "Ne"),
          Map.entry("<", "Lt"),
          Map.entry("<=", "Lte"),
          Map.entry(">", "Gt"),
          Map.entry(">=", "Gte"),
          Map.entry("in", "InCollection"),
          Map.entry("between", "Between"),
          Map.entry("like", "Like"),
          Map.entry("||", "Concat"),
          Map.entry("*", "Times"),
          Map.entry("/", "Divide"),
          Map.entry("%", "Modulo"));

  private ExpressionNames() {}

  static String of(Expression expression) {
    return switch (expression) {
      case Expression.Text _ -> "Lit";
      case Expression.Numeral _ -> "Lit";
      case Expression.NegativeZero _ -> "Lit";
      case Expression.Ion _ -> "Lit";
      case Expression.Truth _ -> "Lit";
      case Expression.Null _ -> "Lit";
      case Expression.Missing _ -> "Missing";
      case Expression.Parameter _ -> "Parameter";
      case Expression.Name _ -> "Id";
      case Expression.Path _ -> "Path";
      case Expression.Call call -> call(call.function());
      case Expression.Operation(SqlToken _, String operator, List<Expression> operands) ->
          operator(operator, operands.size());
      case Expression.IsType _ -> "IsType";
      case Expression.ListOf _ -> "List";
      case Expression.Bag _ -> "Bag";
      case Expression.Tuple _ -> "Struct";
      case Expression.Select _ -> "Select";
      case Expression.Insert _ -> "Insert";
      case Expression.Update _ -> "Update";
      case Expression.Delete _ -> "Delete";
    };
  }

  private static String operator(String operator, int operands) {
    return switch (operator) {
      case "+" -> operands == 1 ? "Pos" : "Plus";
      case "-" -> operands == 1 ? "Neg" : "Minus";
      default -> OPERATORS.getOrDefault(operator, operator);
    };
  }

  /** For a function that DynamoDB supports, AWS uses the function's name. */
  private static String call(String function) {
    if (Functions.isAggregate(function)) {
      return "CallAgg";
    }
    return Functions.isCondition(function) || Functions.isUpdate(function) ? function : "Call";
  }
}
