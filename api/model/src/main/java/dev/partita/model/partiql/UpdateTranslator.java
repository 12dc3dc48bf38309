package dev.partita.model.partiql;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.OperandSyntax;
import dev.partita.model.expression.OperandSyntax.FunctionSyntax;
import dev.partita.model.expression.OperandSyntax.LiteralSyntax;
import dev.partita.model.expression.OperandSyntax.PathSyntax;
import dev.partita.model.expression.OperandSyntax.ValueSyntax;
import dev.partita.model.expression.StatementBinding;
import dev.partita.model.expression.UpdateSyntax;
import dev.partita.model.expression.UpdateSyntax.ActionSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Translates SET and REMOVE clauses. An instance is used once. */
final class UpdateTranslator {
  private final List<ActionSyntax> actions = new ArrayList<>();
  private final List<SetParameter> setParameters = new ArrayList<>();
  private final int parameters;

  private UpdateTranslator(int parameters) {
    this.parameters = parameters;
  }

  /**
   * A parameter that must be a set.
   *
   * @param fault the error if it is not
   */
  record SetParameter(ValueSyntax parameter, String fault) {

    /** Checks the parameter's value. */
    void check(StatementBinding binding) {
      if (!isSet(binding.value(parameter).type())) {
        throw new ExpressionException(fault);
      }
    }
  }

  /** A translated update, and the conditions on its parameters. */
  record Translated(UpdateSyntax update, List<SetParameter> setParameters) {}

  /**
   * Translates {@code clauses}.
   *
   * @param parameters the number of parameters in the request
   */
  static Translated translate(List<Expression.Action> clauses, int parameters) {
    UpdateTranslator translator = new UpdateTranslator(parameters);
    for (Expression.Action clause : clauses) {
      translator.actions.add(translator.action(clause));
    }
    return new Translated(
        new UpdateSyntax(List.copyOf(translator.actions)), List.copyOf(translator.setParameters));
  }

  private ActionSyntax action(Expression.Action clause) {
    return switch (clause) {
      case Expression.Action.Remove(Expression target) -> new ActionSyntax.Remove(path(target));
      case Expression.Action.Assign(Expression target, Expression value) -> {
        PathSyntax path = path(target);
        yield value instanceof Expression.Call call && Functions.isOfSets(call.function())
            ? setAction(path, call)
            : new ActionSyntax.Set(path, value(value));
      }
      case Expression.Action.Insertion(Expression.Insert insert) ->
          throw StatementFaults.at("Unsupported operation: Insert", insert.token());
    };
  }

  private static PathSyntax path(Expression expression) {
    PathSyntax path = SqlPaths.of(expression);
    if (path == null) {
      throw SqlPaths.unexpected(expression.token());
    }
    return path;
  }

  private ActionSyntax setAction(PathSyntax target, Expression.Call call) {
    String function = call.function().toUpperCase(Locale.ROOT);
    if (call.operands().size() != 2) {
      throw StatementFaults.at(function + " must have exactly two arguments", call.token());
    }
    Expression first = call.operands().get(0);
    if (!target.equals(SqlPaths.of(first))) {
      throw StatementFaults.at(
          "The first argument to " + function + " must equal the assignment value", call.token());
    }
    // AWS reports the position of the first argument here too.
    ExpressionException noSet =
        StatementFaults.at(
            "The second argument to " + function + " must be a value with type SET", first.token());
    OperandSyntax value = setValue(call.operands().get(1), noSet);
    return call.function().equals("set_add")
        ? new ActionSyntax.Add(target, value)
        : new ActionSyntax.Delete(target, value);
  }

  private OperandSyntax setValue(Expression expression, ExpressionException noSet) {
    if (expression instanceof Expression.Parameter(SqlToken ignored, int position)) {
      ValueSyntax parameter = parameter(position);
      setParameters.add(new SetParameter(parameter, String.valueOf(noSet.getMessage())));
      return parameter;
    }
    if (LiteralValues.isLiteral(expression)) {
      AttributeValue value = LiteralValues.of(expression);
      if (isSet(value.type())) {
        return new LiteralSyntax(value);
      }
    }
    throw noSet;
  }

  private static boolean isSet(AttributeType type) {
    return type == AttributeType.SS || type == AttributeType.NS || type == AttributeType.BS;
  }

  private ValueSyntax parameter(int position) {
    if (position >= parameters) {
      throw StatementFaults.parameterMissing();
    }
    return StatementBinding.parameter(position);
  }

  private OperandSyntax value(Expression expression) {
    if (LiteralValues.isLiteral(expression)) {
      return new LiteralSyntax(LiteralValues.of(expression));
    }
    OperandSyntax path = SqlPaths.of(expression);
    if (path != null) {
      return path;
    }
    return switch (expression) {
      case Expression.Parameter(SqlToken _, int position) -> parameter(position);
      case Expression.Operation(SqlToken _, String operator, List<Expression> operands)
          when operator.equals("+") || operator.equals("-") ->
          new FunctionSyntax(operator, values(operands));
      case Expression.Operation(SqlToken _, String operator, List<Expression> _)
          when operator.equals("*") || operator.equals("/") ->
          throw new ExpressionException(
              "Unsupported operator in Update Expression. Operator: " + operator);
      case Expression.Call call -> call(call);
      case Expression.IsType _ ->
          throw new ExpressionException("IS operator is not supported in update expressions");
      case Expression other ->
          throw StatementFaults.at(
              "Unsupported value in SET: " + ExpressionNames.of(other), other.token());
    };
  }

  /** Like AWS, checks the operands before the function. */
  private OperandSyntax call(Expression.Call call) {
    String function = call.function();
    FunctionSyntax syntax = new FunctionSyntax(function, values(call.operands()));
    if (Functions.isCondition(function)) {
      throw new ExpressionException(
          "The function is not allowed in an update expression; function: " + function);
    }
    if (!Functions.isUpdate(function) || Functions.isOfSets(function)) {
      throw Functions.unrecognized(call);
    }
    return syntax;
  }

  private List<OperandSyntax> values(List<Expression> expressions) {
    List<OperandSyntax> values = new ArrayList<>(expressions.size());
    for (Expression expression : expressions) {
      values.add(value(expression));
    }
    return List.copyOf(values);
  }
}
