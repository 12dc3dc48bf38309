package dev.partita.engine.operation.statement;

import dev.partita.engine.group.Outcome;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.OperationErrors;
import dev.partita.engine.operation.RequestExpressions;
import dev.partita.engine.operation.write.AnswerContent;
import dev.partita.engine.operation.write.BoundWrite;
import dev.partita.engine.operation.write.PlannedWrite;
import dev.partita.model.Item;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ApiError;
import dev.partita.model.api.ErrorType;
import dev.partita.model.api.ReturnConsumedCapacity;
import dev.partita.model.api.ReturnValue;
import dev.partita.model.api.ReturnValuesOnConditionCheckFailure;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.ItemCondition;
import dev.partita.model.partiql.BoundStatement;
import dev.partita.model.partiql.Returning;
import org.jspecify.annotations.Nullable;

/**
 * INSERT, UPDATE and DELETE as the writes of single items that they are.
 *
 * <p>Source: AWS, "PartiQL insert statements for DynamoDB" and its siblings, and answers of AWS.
 */
final class StatementWrites {
  static final String DUPLICATE_MESSAGE = "Duplicate primary key exists in table";

  private StatementWrites() {}

  /** Throws an ApiException if the statement does not name one item of the table. */
  static void check(TableDescriptor table, BoundStatement.Write statement) {
    KeySchema key = table.keySchema();
    RequestExpressions.check(() -> {
      switch (statement) {
        case BoundStatement.Insert insert -> ItemCondition.checkKey(insert.item(), key);
        case BoundStatement.Update update -> ItemCondition.ofWrite(update.where(), key);
        case BoundStatement.Delete delete -> {
          ItemCondition.ofWrite(delete.where(), key);
          delete.checkReturning();
        }
      }
    });
  }

  /**
   * The write, or an ApiException if the statement does not fit the table.
   *
   * @param expressionBytes the memory that the statement holds
   * @param content what the answer is made of, see {@link #content}
   */
  static PlannedWrite plan(
      TableDescriptor table,
      BoundStatement.Write statement,
      int expressionBytes,
      AnswerContent content) {
    check(table, statement);
    BoundWrite write =
        RequestExpressions.checked(() -> bind(table.keySchema(), statement, expressionBytes));
    return write.answering(content).plan(table);
  }

  /** What the answer to a statement is made of. */
  static AnswerContent content(
      BoundStatement.Write statement,
      @Nullable ReturnConsumedCapacity capacity,
      @Nullable ReturnValuesOnConditionCheckFailure onFailure) {
    return AnswerContent.of(returnValue(statement), capacity, onFailure);
  }

  private static ReturnValue returnValue(BoundStatement.Write statement) {
    return switch (statement) {
      case BoundStatement.Insert _ -> ReturnValue.NONE;
      case BoundStatement.Update update -> returnValue(update.returning());
      case BoundStatement.Delete delete ->
          delete.returning() == null ? ReturnValue.NONE : ReturnValue.ALL_OLD;
    };
  }

  /**
   * The write of one item that a statement is.
   *
   * @param key of its table
   * @throws ExpressionException with AWS's text if the statement does not name one item
   */
  static BoundWrite bind(KeySchema key, BoundStatement.Write statement, int expressionBytes) {
    return switch (statement) {
      case BoundStatement.Insert(String _, Item item) ->
          BoundWrite.put(item, ItemCondition.noItem(key));
      case BoundStatement.Update update -> {
        ItemCondition where = ItemCondition.ofWrite(update.where(), key);
        yield BoundWrite.update(
            where.key(), update.update(), where.ofExisting(key), expressionBytes);
      }
      case BoundStatement.Delete delete -> {
        ItemCondition where = ItemCondition.ofWrite(delete.where(), key);
        yield BoundWrite.delete(where.key(), where.ofAny(key));
      }
    };
  }

  /** The attributes of the item that the statement's RETURNING returns; null if none. */
  static @Nullable Item returned(
      BoundStatement.Write statement, PlannedWrite write, Outcome.Applied applied) {
    return write.returned(returnValue(statement), applied);
  }

  private static ReturnValue returnValue(@Nullable Returning returning) {
    return switch (returning) {
      case null -> ReturnValue.NONE;
      case ALL_OLD -> ReturnValue.ALL_OLD;
      case ALL_NEW -> ReturnValue.ALL_NEW;
      case MODIFIED_OLD -> ReturnValue.UPDATED_OLD;
      case MODIFIED_NEW -> ReturnValue.UPDATED_NEW;
    };
  }

  /** The error for a statement that did not change the item that it met. */
  static ApiError conditionFailed(
      BoundStatement.Write statement,
      Outcome.ConditionFailed failed,
      @Nullable ReturnValuesOnConditionCheckFailure asked) {
    return switch (statement) {
      case BoundStatement.Insert _ -> new ApiError(ErrorType.DUPLICATE_ITEM, DUPLICATE_MESSAGE);
      case BoundStatement.Update _, BoundStatement.Delete _ ->
          OperationErrors.conditionFailed(failed, asked);
    };
  }
}
