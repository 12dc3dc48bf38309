package dev.partita.model.api;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One action of a TransactWriteItems. */
public sealed interface TransactWriteItem {

  /** The table of the item. */
  String tableName();

  /** The condition that must hold; null if there is none. */
  @Nullable String conditionExpression();

  /** Whether it has any expression. AWS ignores the names and values of an action without one. */
  default boolean hasExpression() {
    return conditionExpression() != null || this instanceof Update;
  }

  /** Placeholders for names in the expressions. */
  @Nullable Map<String, String> expressionAttributeNames();

  /** Placeholders for values in the expressions. */
  @Nullable Map<String, AttributeValue> expressionAttributeValues();

  /** Whether the cancellation reason should contain the item whose condition failed. */
  @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure();

  /** Puts a whole item. */
  record Put(
      String tableName,
      Item item,
      @Nullable String conditionExpression,
      @Nullable Map<String, String> expressionAttributeNames,
      @Nullable Map<String, AttributeValue> expressionAttributeValues,
      @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure)
      implements TransactWriteItem {}

  /** Updates the item with this key, or creates it. */
  record Update(
      String tableName,
      Item key,
      String updateExpression,
      @Nullable String conditionExpression,
      @Nullable Map<String, String> expressionAttributeNames,
      @Nullable Map<String, AttributeValue> expressionAttributeValues,
      @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure)
      implements TransactWriteItem {}

  /** Deletes the item with this key. */
  record Delete(
      String tableName,
      Item key,
      @Nullable String conditionExpression,
      @Nullable Map<String, String> expressionAttributeNames,
      @Nullable Map<String, AttributeValue> expressionAttributeValues,
      @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure)
      implements TransactWriteItem {}

  /** Only checks the condition; changes nothing. */
  record ConditionCheck(
      String tableName,
      Item key,
      String conditionExpression,
      @Nullable Map<String, String> expressionAttributeNames,
      @Nullable Map<String, AttributeValue> expressionAttributeValues,
      @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure)
      implements TransactWriteItem {}
}
