package dev.partita.protocol.validation;

import dev.partita.base.Invariant;
import dev.partita.model.Item;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ApiRequest;
import dev.partita.model.api.BatchExecuteStatementRequest;
import dev.partita.model.api.BatchGetItemRequest;
import dev.partita.model.api.BatchWriteItemRequest;
import dev.partita.model.api.ConditionalOperator;
import dev.partita.model.api.DeleteItemRequest;
import dev.partita.model.api.DescribeStreamRequest;
import dev.partita.model.api.ExecuteStatementRequest;
import dev.partita.model.api.ExecuteTransactionRequest;
import dev.partita.model.api.GetItemRequest;
import dev.partita.model.api.GetRecordsRequest;
import dev.partita.model.api.GetShardIteratorRequest;
import dev.partita.model.api.KeysAndAttributes;
import dev.partita.model.api.ListStreamsRequest;
import dev.partita.model.api.OperationRequest;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.QueryRequest;
import dev.partita.model.api.ReturnValue;
import dev.partita.model.api.ScanRequest;
import dev.partita.model.api.SemanticErrorPrefix;
import dev.partita.model.api.TransactGetItemsRequest;
import dev.partita.model.api.TransactWriteItemsRequest;
import dev.partita.model.api.UpdateItemRequest;
import dev.partita.model.api.WriteRequest;
import dev.partita.protocol.binding.TableNames;
import dev.partita.protocol.json.AttributeNames;
import dev.partita.protocol.json.AttributeProblems;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The rules of a request beyond the constraints of the model that can be checked without a table.
 * Each operation has an ordered list of rules; the first violation ends the check.
 */
public final class RequestChecks {
  private static final int BATCH_GET_KEYS_MAX = 100;
  private static final int BATCH_WRITES_MAX = 25;
  private static final String CONDITIONAL_OPERATOR = "ConditionalOperator";

  private RequestChecks() {}

  /**
   * Checks a request and returns the one to pass to the database: {@code request} itself, or a
   * batch of statements in which those with invalid parameters are marked.
   *
   * @param names the names of its tables as they were sent
   * @param problems the errors in its attribute values
   * @throws ApiException a ValidationException in AWS's words
   */
  public static ApiRequest check(ApiRequest request, TableNames names, AttributeProblems problems) {
    checkRules(request, names, problems);
    if (request instanceof BatchExecuteStatementRequest batch) {
      return StatementChecks.withProblems(batch, problems);
    }
    Invariant.check(problems.isEmpty(), "A bad attribute value was not reported");
    return request;
  }

  private static void checkRules(ApiRequest request, TableNames names, AttributeProblems problems) {
    switch (request) {
      case PutItemRequest put -> checkPut(put, problems);
      case GetItemRequest get -> checkGet(get, problems);
      case UpdateItemRequest update -> checkUpdate(update, problems);
      case DeleteItemRequest delete -> checkDelete(delete, problems);
      case QueryRequest query -> QueryChecks.check(query, problems);
      case ScanRequest scan -> QueryChecks.check(scan, problems);
      case BatchGetItemRequest batch -> checkBatchGet(batch, names, problems);
      case BatchWriteItemRequest batch -> checkBatchWrite(batch, problems);
      case OperationRequest<?> _ -> checkAll(problems);
      case TransactWriteItemsRequest writes -> TransactionChecks.check(writes, problems);
      case TransactGetItemsRequest reads -> TransactionChecks.check(reads, problems);
      case ExecuteStatementRequest _ -> StatementChecks.check(problems.firstIn("Parameters"));
      case BatchExecuteStatementRequest _ -> {}
      case ExecuteTransactionRequest _ ->
          StatementChecks.check(problems.firstIn("TransactStatements"));
      case ListStreamsRequest streams ->
          StreamChecks.checkLimit(streams.limit(), StreamChecks.PAGE_LIMIT_MAX);
      case DescribeStreamRequest shards ->
          StreamChecks.checkLimit(shards.limit(), StreamChecks.PAGE_LIMIT_MAX);
      case GetShardIteratorRequest iterator -> StreamChecks.check(iterator);
      case GetRecordsRequest records ->
          StreamChecks.checkLimit(records.limit(), StreamChecks.RECORDS_LIMIT_MAX);
    }
  }

  private static void checkPut(PutItemRequest put, AttributeProblems problems) {
    ExpressionParameters expressions =
        new ExpressionParameters(put, problems)
            .legacy("Expected", put.expected())
            .legacy(CONDITIONAL_OPERATOR, operatorGiven(put.conditionalOperator(), problems))
            .expression("ConditionExpression", put.conditionExpression());
    expressions.checkTogether(put.expressionAttributeNames(), put.expressionAttributeValues());
    checkValues(put, problems, "Item");
    checkOldOrNone(put, problems, put.returnValues());
    checkExpected(put, problems, put.expected(), put.conditionalOperator());
    expressions.checkContent(
        put.expressionAttributeNames(),
        put.expressionAttributeValues(),
        problems.firstIn("ExpressionAttributeValues"));
  }

  private static void checkDelete(DeleteItemRequest delete, AttributeProblems problems) {
    checkOldOrNone(delete, problems, delete.returnValues());
    ExpressionParameters expressions =
        new ExpressionParameters(delete, problems)
            .legacy("Expected", delete.expected())
            .legacy(CONDITIONAL_OPERATOR, operatorGiven(delete.conditionalOperator(), problems))
            .expression("ConditionExpression", delete.conditionExpression());
    expressions.checkTogether(
        delete.expressionAttributeNames(), delete.expressionAttributeValues());
    checkValues(delete, problems, "Key");
    checkExpected(delete, problems, delete.expected(), delete.conditionalOperator());
    expressions.checkContent(
        delete.expressionAttributeNames(),
        delete.expressionAttributeValues(),
        problems.firstIn("ExpressionAttributeValues"));
  }

  private static void checkUpdate(UpdateItemRequest update, AttributeProblems problems) {
    ExpressionParameters expressions =
        new ExpressionParameters(update, problems)
            .legacy("AttributeUpdates", update.attributeUpdates())
            .legacy("Expected", update.expected())
            .legacy(CONDITIONAL_OPERATOR, operatorGiven(update.conditionalOperator(), problems))
            .expression("UpdateExpression", update.updateExpression())
            .expression("ConditionExpression", update.conditionExpression());
    expressions.checkTogether(
        update.expressionAttributeNames(), update.expressionAttributeValues());
    checkValues(update, problems, "Key");
    checkValues(update, problems, "AttributeUpdates");
    checkExpected(update, problems, update.expected(), update.conditionalOperator());
    expressions.checkContent(
        update.expressionAttributeNames(),
        update.expressionAttributeValues(),
        problems.firstIn("ExpressionAttributeValues"));
  }

  private static void checkGet(GetItemRequest get, AttributeProblems problems) {
    ExpressionParameters expressions =
        new ExpressionParameters(get, problems)
            .legacy("AttributesToGet", get.attributesToGet())
            .projection(get.projectionExpression());
    expressions.checkTogether(get.expressionAttributeNames(), null);
    checkValues(get, problems, "Key");
    checkAttributesToGet(get.attributesToGet());
    expressions.checkContent(get.expressionAttributeNames(), null, null);
  }

  private static void checkBatchGet(
      BatchGetItemRequest batch, TableNames names, AttributeProblems problems) {
    boolean legacy = false;
    boolean projected = false;
    int keys = 0;
    for (Map.Entry<String, KeysAndAttributes> entry : batch.requestItems().entrySet()) {
      KeysAndAttributes table = entry.getValue();
      legacy |= table.attributesToGet() != null;
      projected |= table.projectionExpression() != null;
      ExpressionParameters expressions =
          new ExpressionParameters(batch, problems)
              .legacy("AttributesToGet", legacy ? true : null)
              .projection(projected ? "-" : null);
      expressions.checkTogether(null, null);
      checkTable(batch, table, problems);
      AttributeProblems.Problem problem =
          problems.find("RequestItems", names.asSent(entry.getKey()));
      if (problem != null) {
        throw ApiException.validation(problem.message());
      }
      checkDuplicates(table.keys());
      keys += table.keys().size();
      if (keys > BATCH_GET_KEYS_MAX) {
        throw ApiException.validation("Too many items requested for the BatchGetItem call");
      }
    }
  }

  private static void checkTable(
      BatchGetItemRequest batch, KeysAndAttributes table, AttributeProblems problems) {
    ExpressionParameters expressions =
        new ExpressionParameters(batch, problems).projection(table.projectionExpression());
    expressions.checkTogether(table.expressionAttributeNames(), null);
    checkAttributesToGet(table.attributesToGet());
    expressions.checkContent(table.expressionAttributeNames(), null, null);
  }

  private static void checkDuplicates(List<Item> keys) {
    Set<Item> seen = new HashSet<>();
    for (Item key : keys) {
      if (!seen.add(key)) {
        throw ApiException.validation("Provided list of item keys contains duplicates");
      }
    }
  }

  private static void checkBatchWrite(BatchWriteItemRequest batch, AttributeProblems problems) {
    checkValues(batch, problems, "RequestItems");
    int writes = 0;
    for (List<WriteRequest> table : batch.requestItems().values()) {
      writes += table.size();
    }
    if (writes > BATCH_WRITES_MAX) {
      throw ApiException.validation("Too many items requested for the BatchWriteItem call");
    }
  }

  private static void checkAll(AttributeProblems problems) {
    if (!problems.isEmpty()) {
      throw ApiException.validation(problems.all().getFirst().message());
    }
  }

  private static void checkOldOrNone(
      ApiRequest request, AttributeProblems problems, @Nullable ReturnValue returnValues) {
    if (returnValues != null
        && returnValues != ReturnValue.NONE
        && returnValues != ReturnValue.ALL_OLD) {
      throw error(request, problems, "ReturnValues can only be ALL_OLD or NONE");
    }
  }

  private static void checkExpected(
      ApiRequest request,
      AttributeProblems problems,
      @Nullable Map<String, ?> expected,
      @Nullable ConditionalOperator operator) {
    checkOperator(request, problems, operator, expected);
    checkValues(request, problems, "Expected");
  }

  /** An operator needs at least two conditions. Its own value is checked last. */
  static void checkOperator(
      ApiRequest request,
      AttributeProblems problems,
      @Nullable ConditionalOperator operator,
      @Nullable Map<String, ?> conditions) {
    AttributeProblems.Problem unknown = problems.firstIn(CONDITIONAL_OPERATOR);
    if (operator == null && unknown == null) {
      return;
    }
    if (conditions == null || conditions.isEmpty()) {
      throw error(
          request, problems, "ConditionalOperator cannot be used without Filter or Expected");
    }
    if (conditions.size() == 1) {
      throw error(
          request,
          problems,
          "ConditionalOperator can only be used when Filter or Expected has two or more elements");
    }
    if (unknown != null) {
      throw error(request, problems, unknown.message());
    }
  }

  /** The operator if one was given, valid or not; otherwise null. */
  static @Nullable Object operatorGiven(
      @Nullable ConditionalOperator operator, AttributeProblems problems) {
    return operator == null ? problems.firstIn(CONDITIONAL_OPERATOR) : operator;
  }

  /**
   * A ValidationException of a kind that AWS reports with a count for some operations, except where
   * it uses its older checks.
   */
  static ApiException error(ApiRequest request, AttributeProblems problems, String message) {
    return problems.isBeyondDepth()
        ? ApiException.validation(message)
        : SemanticErrorPrefix.error(request, message);
  }

  /** Throws if there is an error in the attribute values of the request's member {@code name}. */
  static void checkValues(ApiRequest request, AttributeProblems problems, String name) {
    if (problems.isEmpty()) {
      return;
    }
    AttributeProblems.Problem problem = problems.firstIn(name);
    if (problem != null) {
      throw problem.counted()
          ? error(request, problems, problem.message())
          : ApiException.validation(problem.message());
    }
  }

  static void checkAttributesToGet(@Nullable List<String> attributes) {
    if (attributes == null) {
      return;
    }
    Set<String> seen = new HashSet<>();
    for (String attribute : attributes) {
      String problem = AttributeNames.problem(attribute);
      if (!problem.isEmpty()) {
        throw ApiException.validation(problem);
      }
      if (!seen.add(attribute)) {
        throw ApiException.invalidValues("Duplicate value in attribute name: " + attribute);
      }
    }
  }
}
