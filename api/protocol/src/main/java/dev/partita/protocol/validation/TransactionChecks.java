package dev.partita.protocol.validation;

import dev.partita.model.AttributeValue;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.TransactGetItem;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.TransactWriteItem;
import dev.partita.model.api.TransactWriteItemsRequest;
import dev.partita.model.expression.ExpressionBinding;
import dev.partita.model.expression.ExpressionCompiler;
import dev.partita.model.expression.ExpressionException;
import dev.partita.protocol.json.AttributeProblems;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The ordered rules of transactions. If several actions are invalid, the first one in the request
 * is reported, whether because of a bad value or an expression with a syntax error. Errors that
 * depend on tables come after both.
 *
 * <p>Source: paritysuite/dynamodb-conformance, validation-ordering/transactions, captured on AWS in
 * 2026.
 */
final class TransactionChecks {
  private static final String ITEMS = "TransactItems";

  private TransactionChecks() {}

  static void check(TransactWriteItemsRequest transaction, AttributeProblems problems) {
    List<TransactWriteItem> actions = transaction.transactItems();
    for (int index = 0; index < actions.size(); index++) {
      try {
        check(transaction, actions.get(index), index, problems);
      } catch (ApiException broken) {
        actions.subList(0, index).forEach(TransactionChecks::parse);
        throw broken;
      }
    }
  }

  static void check(TransactGetItemsRequest transaction, AttributeProblems problems) {
    List<TransactGetItem> reads = transaction.transactItems();
    for (int index = 0; index < reads.size(); index++) {
      try {
        check(transaction, reads.get(index), index, problems);
      } catch (ApiException broken) {
        reads.subList(0, index).forEach(TransactionChecks::parse);
        throw broken;
      }
    }
  }

  private static void check(
      TransactWriteItemsRequest transaction,
      TransactWriteItem action,
      int index,
      AttributeProblems problems) {
    ExpressionParameters expressions = new ExpressionParameters(transaction, problems);
    if (action instanceof TransactWriteItem.Update update) {
      expressions.expression("UpdateExpression", update.updateExpression());
    }
    expressions.expression("ConditionExpression", action.conditionExpression());
    String target = action instanceof TransactWriteItem.Put ? "Item" : "Key";
    report(action, problems.firstIn(ITEMS, index, target));
    AttributeProblems.Problem ofValues =
        problems.firstIn(ITEMS, index, "ExpressionAttributeValues");
    if (ofValues != null && ofValues.isAboutDepth()) {
      parse(action);
    }
    expressions.checkContent(
        action.expressionAttributeNames(), action.expressionAttributeValues(), ofValues);
  }

  /** Values that are nested too deeply are reported after errors in the action's expressions. */
  private static void report(
      TransactWriteItem action, AttributeProblems.@Nullable Problem problem) {
    if (problem != null && problem.isAboutDepth()) {
      parse(action);
    }
    report(problem);
  }

  private static void check(
      TransactGetItemsRequest transaction,
      TransactGetItem read,
      int index,
      AttributeProblems problems) {
    ExpressionParameters expressions =
        new ExpressionParameters(transaction, problems).projection(read.projectionExpression());
    report(problems.firstIn(ITEMS, index));
    expressions.checkContent(read.expressionAttributeNames(), null, null);
  }

  private static void report(AttributeProblems.@Nullable Problem problem) {
    if (problem != null) {
      throw ApiException.validation(problem.message());
    }
  }

  private static void parse(TransactWriteItem action) {
    if (!action.hasExpression()) {
      return;
    }
    parse(
        action.expressionAttributeNames(),
        action.expressionAttributeValues(),
        binding -> {
          if (action instanceof TransactWriteItem.Update update) {
            binding.transactedUpdate(update.updateExpression());
          }
          String condition = action.conditionExpression();
          if (condition != null) {
            binding.condition(condition);
          }
        });
  }

  private static void parse(TransactGetItem read) {
    String projection = read.projectionExpression();
    if (projection != null) {
      parse(read.expressionAttributeNames(), null, binding -> binding.projection(projection));
    }
  }

  /** Parses without a cache: only requests that are refused anyway get here. */
  private static void parse(
      @Nullable Map<String, String> names,
      @Nullable Map<String, AttributeValue> values,
      Consumer<ExpressionBinding> expressions) {
    try {
      ExpressionBinding binding = new ExpressionCompiler(1).bind(names, values);
      expressions.accept(binding);
      binding.checkAllUsed();
    } catch (ExpressionException wrong) {
      throw ApiException.validation(Objects.requireNonNullElse(wrong.getMessage(), ""));
    }
  }
}
