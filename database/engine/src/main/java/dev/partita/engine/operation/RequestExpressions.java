package dev.partita.engine.operation;

import dev.partita.model.AttributeValue;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.ConditionalOperator;
import dev.partita.model.api.ExpectedAttributeValue;
import dev.partita.model.api.SemanticErrorPrefix;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.ExpressionBinding;
import dev.partita.model.expression.ExpressionCompiler;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.LegacyConditions;
import dev.partita.model.expression.Projection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Turns the expressions and legacy conditions of requests into what evaluates them. */
public final class RequestExpressions {
  private final ExpressionCompiler compiler;

  public RequestExpressions(ExpressionCompiler compiler) {
    this.compiler = compiler;
  }

  /** Binds the expressions of {@code request}; {@code use} may throw ExpressionException. */
  public <T> T bind(
      ApiRequest request,
      @Nullable Map<String, String> names,
      @Nullable Map<String, AttributeValue> values,
      Function<ExpressionBinding, T> use) {
    try {
      ExpressionBinding binding = compiler.bind(names, values);
      T result = use.apply(binding);
      binding.checkAllUsed();
      return result;
    } catch (ExpressionException wrong) {
      throw SemanticErrorPrefix.error(request, messageOf(wrong));
    }
  }

  /** Runs {@code step}, whose ExpressionException becomes a ValidationException. */
  public static <T extends @Nullable Object> T checked(Supplier<T> step) {
    try {
      return step.get();
    } catch (ExpressionException wrong) {
      throw ApiException.validation(messageOf(wrong));
    }
  }

  /** As {@link #checked} for a step without a result. */
  public static void check(Runnable step) {
    try {
      step.run();
    } catch (ExpressionException wrong) {
      throw ApiException.validation(messageOf(wrong));
    }
  }

  /** The message for the client. */
  public static String messageOf(ExpressionException wrong) {
    return Objects.requireNonNullElse(wrong.getMessage(), "");
  }

  /**
   * The condition of a single-item write, modern or legacy; null if there is none. May throw
   * ExpressionException.
   */
  public static @Nullable Condition writeCondition(
      ExpressionBinding binding,
      @Nullable String conditionExpression,
      @Nullable Map<String, ExpectedAttributeValue> expected,
      @Nullable ConditionalOperator operator) {
    if (conditionExpression != null) {
      return binding.condition(conditionExpression);
    }
    return expected == null || expected.isEmpty()
        ? null
        : LegacyConditions.expected(expected, operator);
  }

  /** The filter of a Query or Scan, modern or legacy; null if there is none. */
  public static @Nullable Condition filter(
      ExpressionBinding binding,
      @Nullable String filterExpression,
      @Nullable Map<String, dev.partita.model.api.Condition> legacyFilter,
      @Nullable ConditionalOperator operator) {
    if (filterExpression != null) {
      return binding.filter(filterExpression);
    }
    return legacyFilter == null || legacyFilter.isEmpty()
        ? null
        : LegacyConditions.filter(legacyFilter, operator);
  }

  /** The attributes that a read returns of each item. */
  public static Projection projection(
      ExpressionBinding binding,
      @Nullable String projectionExpression,
      @Nullable List<String> attributesToGet) {
    if (projectionExpression != null) {
      return binding.projection(projectionExpression);
    }
    return attributesToGet == null ? Projection.all() : Projection.ofAttributes(attributesToGet);
  }
}
