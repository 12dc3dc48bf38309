package dev.partita.model.partiql;

import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.OperandSyntax.PathSyntax;
import dev.partita.model.expression.PathElement;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts PartiQL's paths to document paths. */
final class SqlPaths {
  private static final int LEVELS_MAX = 32;
  private static final BigDecimal INDEX_MAX = BigDecimal.valueOf(Integer.MAX_VALUE);

  private SqlPaths() {}

  /**
   * Converts {@code expression}; returns null unless it is a name or a path that begins with one.
   *
   * @throws ExpressionException with AWS's message if DynamoDB does not support a step of the path
   */
  static @Nullable PathSyntax of(Expression expression) {
    return switch (expression) {
      case Expression.Name(SqlToken _, String name) -> PathSyntax.of(List.of(element(name)));
      case Expression.Path(SqlToken token, Expression root, List<Expression.Step> steps) -> {
        if (root instanceof Expression.Name(SqlToken ignored, String name)) {
          yield of(name, steps);
        }
        throw unexpected(token);
      }
      case Expression other -> null;
    };
  }

  private static PathSyntax of(String name, List<Expression.Step> steps) {
    List<PathElement> elements = new ArrayList<>(steps.size() + 1);
    elements.add(element(name));
    for (Expression.Step step : steps) {
      elements.add(element(step));
    }
    if (elements.size() > LEVELS_MAX) {
      throw new ExpressionException(
          "The document path has too many nesting levels; nesting levels: " + elements.size());
    }
    return PathSyntax.of(elements);
  }

  private static PathElement element(Expression.Step step) {
    return switch (step) {
      case Expression.Step.Field(SqlToken _, String name) -> element(name);
      case Expression.Step.Subscript(SqlToken token, Expression subscript) ->
          switch (subscript) {
            case Expression.Numeral(SqlToken number, BigDecimal value) when number.isInteger() ->
                new PathElement.Index(index(token, value));
            case Expression.Text(SqlToken _, String name) -> element(name);
            case Expression.Name(SqlToken _, String name) -> element(name);
            case Expression other -> throw unexpected(other.token());
          };
      case Expression.Step other -> throw unexpected(other.token());
    };
  }

  private static PathElement element(String name) {
    if (name.isEmpty()) {
      throw new ExpressionException("Path component cannot be an empty string");
    }
    return new PathElement.Name(name);
  }

  private static int index(SqlToken token, BigDecimal value) {
    if (value.signum() < 0 || value.compareTo(INDEX_MAX) > 0) {
      throw StatementFaults.at(
          "List index is not within the allowable range; index: [" + value + "]", token);
    }
    return value.intValue();
  }

  /** The error for a token where a path is required. */
  static ExpressionException unexpected(SqlToken token) {
    return StatementFaults.at("Unexpected path component", token);
  }
}
