package dev.partita.model.api;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * PutItem.
 *
 * @param toleratedIndexes Partita's extension for copying tables: an item whose attributes do not
 *     fit one of these indexes is written and stays out of it, like an item older than the index
 */
public record PutItemRequest(
    String tableName,
    Item item,
    @Nullable Map<String, ExpectedAttributeValue> expected,
    @Nullable ConditionalOperator conditionalOperator,
    @Nullable String conditionExpression,
    @Nullable Map<String, String> expressionAttributeNames,
    @Nullable Map<String, AttributeValue> expressionAttributeValues,
    @Nullable ReturnValue returnValues,
    @Nullable ReturnConsumedCapacity returnConsumedCapacity,
    @Nullable ReturnItemCollectionMetrics returnItemCollectionMetrics,
    @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure,
    Set<String> toleratedIndexes)
    implements ApiRequest {

  /** A request as AWS knows it. */
  public PutItemRequest(
      String tableName,
      Item item,
      @Nullable Map<String, ExpectedAttributeValue> expected,
      @Nullable ConditionalOperator conditionalOperator,
      @Nullable String conditionExpression,
      @Nullable Map<String, String> expressionAttributeNames,
      @Nullable Map<String, AttributeValue> expressionAttributeValues,
      @Nullable ReturnValue returnValues,
      @Nullable ReturnConsumedCapacity returnConsumedCapacity,
      @Nullable ReturnItemCollectionMetrics returnItemCollectionMetrics,
      @Nullable ReturnValuesOnConditionCheckFailure returnValuesOnConditionCheckFailure) {
    this(
        tableName,
        item,
        expected,
        conditionalOperator,
        conditionExpression,
        expressionAttributeNames,
        expressionAttributeValues,
        returnValues,
        returnConsumedCapacity,
        returnItemCollectionMetrics,
        returnValuesOnConditionCheckFailure,
        Set.of());
  }

  /** A copy that tolerates these indexes. */
  public PutItemRequest tolerating(Set<String> indexes) {
    return new PutItemRequest(
        tableName,
        item,
        expected,
        conditionalOperator,
        conditionExpression,
        expressionAttributeNames,
        expressionAttributeValues,
        returnValues,
        returnConsumedCapacity,
        returnItemCollectionMetrics,
        returnValuesOnConditionCheckFailure,
        indexes);
  }
}
