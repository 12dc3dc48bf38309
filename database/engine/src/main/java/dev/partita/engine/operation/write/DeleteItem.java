package dev.partita.engine.operation.write;

import dev.partita.engine.group.Outcome;
import dev.partita.engine.operation.RequestExpressions;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.DeleteItemRequest;
import dev.partita.model.api.DeleteItemResponse;
import dev.partita.model.expression.Condition;

/** DeleteItem. */
public final class DeleteItem {
  private final RequestExpressions expressions;
  private final ItemWriter writer;

  public DeleteItem(RequestExpressions expressions, ItemWriter writer) {
    this.expressions = expressions;
    this.writer = writer;
  }

  public void execute(DeleteItemRequest request, ApiCallback callback) {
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
    writer.write(
        request.tableName(),
        BoundWrite.delete(request.key(), condition)
            .answering(
                AnswerContent.of(
                    request.returnValues(),
                    request.returnConsumedCapacity(),
                    request.returnValuesOnConditionCheckFailure())),
        request.returnValuesOnConditionCheckFailure(),
        (write, applied) -> answer(request, write, applied),
        callback);
  }

  private static DeleteItemResponse answer(
      DeleteItemRequest request, PlannedWrite write, Outcome.Applied applied) {
    return new DeleteItemResponse(
        write.returned(request.returnValues(), applied),
        write.consumedCapacity(request.returnConsumedCapacity(), request.tableName(), applied),
        CollectionMetrics.of(request.returnItemCollectionMetrics(), write, applied));
  }
}
