package dev.partita.engine.operation;

import static dev.partita.model.api.ReturnConsumedCapacity.INDEXES;

import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.BatchExecuteStatementRequest;
import dev.partita.model.api.BatchGetItemRequest;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.DeleteItemRequest;
import dev.partita.model.api.DescribeStreamRequest;
import dev.partita.model.api.ExecuteStatementRequest;
import dev.partita.model.api.ExecuteTransactionRequest;
import dev.partita.model.api.GetItemRequest;
import dev.partita.model.api.GetRecordsRequest;
import dev.partita.model.api.GetShardIteratorRequest;
import dev.partita.model.api.ListStreamsRequest;
import dev.partita.model.api.OperationRequest;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.QueryRequest;
import dev.partita.model.api.ScanRequest;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.TransactWriteItemsRequest;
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
      case QueryRequest sent -> query(sent);
      case ScanRequest sent -> scan(sent);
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
      case PutItemRequest sent -> put(sent);
      case UpdateItemRequest sent -> update(sent);
      case DeleteItemRequest sent -> delete(sent);
      case BatchWriteItemRequest sent ->
          new BatchWriteItemRequest(
              sent.requestItems(),
              INDEXES,
              sent.returnItemCollectionMetrics(),
              sent.toleratedIndexes());
      case TransactWriteItemsRequest _,
          ListStreamsRequest _,
          DescribeStreamRequest _,
          GetShardIteratorRequest _,
          GetRecordsRequest _,
          OperationRequest<?> _ ->
          request;
    };
  }

  private static QueryRequest query(QueryRequest sent) {
    return new QueryRequest(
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
  }

  private static ScanRequest scan(ScanRequest sent) {
    return new ScanRequest(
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
  }

  private static PutItemRequest put(PutItemRequest sent) {
    return new PutItemRequest(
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
  }

  private static UpdateItemRequest update(UpdateItemRequest sent) {
    return new UpdateItemRequest(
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
  }

  private static DeleteItemRequest delete(DeleteItemRequest sent) {
    return new DeleteItemRequest(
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
  }
}
