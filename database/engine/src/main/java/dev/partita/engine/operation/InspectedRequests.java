package dev.partita.engine.operation;

import static dev.partita.model.api.ReturnConsumedCapacity.INDEXES;

import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.BatchExecuteStatementRequest;
import dev.partita.model.api.BatchGetItemRequest;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.DeleteItemRequest;
import dev.partita.model.api.ExecuteStatementRequest;
import dev.partita.model.api.ExecuteTransactionRequest;
import dev.partita.model.api.GetItemRequest;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.QueryRequest;
import dev.partita.model.api.ScanRequest;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.UpdateItemRequest;

/** Makes requests report their capacity to an inspector. Authorization sees the original. */
public final class InspectedRequests {
  private InspectedRequests() {}

  /**
   * The same request with ReturnConsumedCapacity INDEXES. TransactWriteItems is unchanged, because
   * that member is part of what its token stands for; it asks the callback itself.
   */
  public static ApiRequest withCapacity(ApiRequest request) {
    return switch (request) {
      case GetItemRequest sent ->
          new GetItemRequest(
              sent.tableName(),
              sent.key(),
              sent.attributesToGet(),
              sent.consistentRead(),
              INDEXES,
              sent.projectionExpression(),
              sent.expressionAttributeNames());
      case QueryRequest sent ->
          new QueryRequest(
              sent.tableName(),
              sent.indexName(),
              sent.select(),
              sent.attributesToGet(),
              sent.limit(),
              sent.consistentRead(),
              sent.keyConditions(),
              sent.queryFilter(),
              sent.conditionalOperator(),
              sent.scanIndexForward(),
              sent.exclusiveStartKey(),
              INDEXES,
              sent.projectionExpression(),
              sent.filterExpression(),
              sent.keyConditionExpression(),
              sent.expressionAttributeNames(),
              sent.expressionAttributeValues());
      case ScanRequest sent ->
          new ScanRequest(
              sent.tableName(),
              sent.indexName(),
              sent.attributesToGet(),
              sent.limit(),
              sent.select(),
              sent.scanFilter(),
              sent.conditionalOperator(),
              sent.exclusiveStartKey(),
              INDEXES,
              sent.totalSegments(),
              sent.segment(),
              sent.projectionExpression(),
              sent.filterExpression(),
              sent.expressionAttributeNames(),
              sent.expressionAttributeValues(),
              sent.consistentRead());
      case BatchGetItemRequest sent -> new BatchGetItemRequest(sent.requestItems(), INDEXES);
      case TransactGetItemsRequest sent ->
          new TransactGetItemsRequest(sent.transactItems(), INDEXES);
      case ExecuteStatementRequest sent ->
          new ExecuteStatementRequest(
              sent.statement(),
              sent.parameters(),
              sent.consistentRead(),
              sent.nextToken(),
              INDEXES,
              sent.limit(),
              sent.returnValuesOnConditionCheckFailure());
      case BatchExecuteStatementRequest sent ->
          new BatchExecuteStatementRequest(sent.statements(), INDEXES);
      case ExecuteTransactionRequest sent ->
          new ExecuteTransactionRequest(
              sent.transactStatements(), sent.clientRequestToken(), INDEXES);
      default -> write(request);
    };
  }

  private static ApiRequest write(ApiRequest request) {
    return switch (request) {
      case PutItemRequest sent ->
          new PutItemRequest(
              sent.tableName(),
              sent.item(),
              sent.expected(),
              sent.conditionalOperator(),
              sent.conditionExpression(),
              sent.expressionAttributeNames(),
              sent.expressionAttributeValues(),
              sent.returnValues(),
              INDEXES,
              sent.returnItemCollectionMetrics(),
              sent.returnValuesOnConditionCheckFailure(),
              sent.toleratedIndexes());
      case UpdateItemRequest sent ->
          new UpdateItemRequest(
              sent.tableName(),
              sent.key(),
              sent.attributeUpdates(),
              sent.updateExpression(),
              sent.expected(),
              sent.conditionalOperator(),
              sent.conditionExpression(),
              sent.expressionAttributeNames(),
              sent.expressionAttributeValues(),
              sent.returnValues(),
              INDEXES,
              sent.returnItemCollectionMetrics(),
              sent.returnValuesOnConditionCheckFailure());
      case DeleteItemRequest sent ->
          new DeleteItemRequest(
              sent.tableName(),
              sent.key(),
              sent.expected(),
              sent.conditionalOperator(),
              sent.conditionExpression(),
              sent.expressionAttributeNames(),
              sent.expressionAttributeValues(),
              sent.returnValues(),
              INDEXES,
              sent.returnItemCollectionMetrics(),
              sent.returnValuesOnConditionCheckFailure());
      case BatchWriteItemRequest sent ->
          new BatchWriteItemRequest(
              sent.requestItems(),
              INDEXES,
              sent.returnItemCollectionMetrics(),
              sent.toleratedIndexes());
      default -> request;
    };
  }
}
