package dev.partita.engine.operation.write;

import dev.partita.engine.group.ItemWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.operation.RequestExpressions;
import dev.partita.model.AttributeValue;
import dev.partita.model.HeapSizes;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.AttributeValueUpdate;
import dev.partita.model.api.UpdateItemRequest;
import dev.partita.model.api.UpdateItemResponse;
import dev.partita.model.expression.ExpressionBinding;
import dev.partita.model.expression.LegacyUpdates;
import dev.partita.model.expression.Update;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** UpdateItem. */
public final class UpdateItem {
  private static final int EXPRESSION_BYTES_EXPECTED = 256;

  private final RequestExpressions expressions;
  private final ItemWriter writer;

  public UpdateItem(RequestExpressions expressions, ItemWriter writer) {
    this.expressions = expressions;
    this.writer = writer;
  }

  public void execute(UpdateItemRequest request, ApiCallback callback) {
    BoundWrite write =
        expressions
            .bind(
                request,
                request.expressionAttributeNames(),
                request.expressionAttributeValues(),
                binding ->
                    BoundWrite.update(
                        request.key(),
                        update(request, binding),
                        RequestExpressions.writeCondition(
                            binding,
                            request.conditionExpression(),
                            request.expected(),
                            request.conditionalOperator()),
                        expressionBytes(request.expressionAttributeValues())))
            .answering(
                AnswerContent.of(
                    request.returnValues(),
                    request.returnConsumedCapacity(),
                    request.returnValuesOnConditionCheckFailure()));
    if (write.write() instanceof ItemWrite.Update update && update.update().setsTooMuch()) {
      throw ApiException.validation(ItemWrite.Update.TOO_LARGE);
    }
    writer.write(
        request.tableName(),
        write,
        request.returnValuesOnConditionCheckFailure(),
        (planned, applied) -> answer(request, planned, applied),
        callback);
  }

  private static Update update(UpdateItemRequest request, ExpressionBinding binding) {
    if (request.updateExpression() != null) {
      return binding.update(request.updateExpression());
    }
    Map<String, AttributeValueUpdate> updates = request.attributeUpdates();
    return updates == null || updates.isEmpty()
        ? Update.none()
        : RequestExpressions.checked(() -> LegacyUpdates.of(updates));
  }

  /** The memory that the expressions of an update hold. */
  static int expressionBytes(@Nullable Map<String, AttributeValue> values) {
    int bytes = EXPRESSION_BYTES_EXPECTED;
    if (values != null) {
      for (AttributeValue value : values.values()) {
        bytes += HeapSizes.of(value);
      }
    }
    return bytes;
  }

  private static UpdateItemResponse answer(
      UpdateItemRequest request, PlannedWrite write, Outcome.Applied applied) {
    return new UpdateItemResponse(
        write.returned(request.returnValues(), applied),
        write.consumedCapacity(request.returnConsumedCapacity(), request.tableName(), applied),
        CollectionMetrics.of(request.returnItemCollectionMetrics(), write, applied));
  }
}
