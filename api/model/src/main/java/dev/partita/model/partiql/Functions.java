package dev.partita.model.partiql;

import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.FunctionNames;
import java.util.Set;

/** The functions that DynamoDB supports, and the errors for others. Names are in lower case. */
final class Functions {
  /** These mean ADD and DELETE, so they can only be the whole value. */
  private static final Set<String> OF_SETS = Set.of("set_add", "set_delete");

  private static final Set<String> AGGREGATES = Set.of("avg", "count", "max", "min", "sum");

  private Functions() {}

  static boolean isCondition(String function) {
    return FunctionNames.OF_CONDITIONS.contains(function);
  }

  /** Whether it returns a value for SET. */
  static boolean isUpdate(String function) {
    return FunctionNames.OF_UPDATES.contains(function) || isOfSets(function);
  }

  static boolean isOfSets(String function) {
    return OF_SETS.contains(function);
  }

  static boolean isAggregate(String function) {
    return AGGREGATES.contains(function);
  }

  /**
   * The error for {@code call}: DynamoDB does not support it, or not in this place. Its operands
   * are valid.
   */
  static ExpressionException unrecognized(Expression.Call call) {
    String function = call.function();
    if (isAggregate(function)) {
      return StatementFaults.unsupportedToken(function, call.token());
    }
    return switch (function) {
      case "coalesce", "nullif" -> StatementFaults.unsupportedToken("UNKNOWN", call.token());
      default -> StatementFaults.at("Unrecognized function: " + function, call.token());
    };
  }
}
