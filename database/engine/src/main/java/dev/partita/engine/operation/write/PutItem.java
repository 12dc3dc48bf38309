package dev.partita.engine.operation.write;

import dev.partita.engine.group.Outcome;
import dev.partita.engine.operation.RequestExpressions;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.PutItemRequest;
import dev.partita.model.api.PutItemResponse;
import dev.partita.model.expression.Condition;

/** PutItem. */
public final class PutItem {
  private final RequestExpressions expressions;
  private final ItemWriter writer;

  public PutItem(RequestExpressions expressions, ItemWriter writer) {
    this.expressions = expressions;
    this.writer = writer;
  }

  public void execute(PutItemRequest request, ApiCallback callback) {
    Condition condition =
        expressions.bind(
            request,
            request.expressionAttributeNames(),
            request.expressionAttributeValues(),
            binding ->
                RequestExpressions.writeCondition(
                    binding,
                    request.conditionExpression(),
                    request.expected(),
                    request.conditionalOperator()));
    BoundWrite write =
        BoundWrite.put(request.item(), condition, request.toleratedIndexes())
            .answering(
                AnswerContent.of(
                    request.returnValues(),
                    request.returnConsumedCapacity(),
                    request.returnValuesOnConditionCheckFailure()));
    writer.write(
        request.tableName(),
        write,
        request.returnValuesOnConditionCheckFailure(),
        (planned, applied) -> answer(request, planned, applied),
        callback);
  }

  private static PutItemResponse answer(
      PutItemRequest request, PlannedWrite write, Outcome.Applied applied) {
    return new PutItemResponse(
        write.returned(request.returnValues(), applied),
        write.consumedCapacity(request.returnConsumedCapacity(), request.tableName(), applied),
        CollectionMetrics.of(request.returnItemCollectionMetrics(), write, applied));
  }
}
