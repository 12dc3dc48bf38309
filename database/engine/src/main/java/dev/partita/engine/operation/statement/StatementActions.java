package dev.partita.engine.operation.statement;

import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.write.BoundWrite;
import dev.partita.engine.operation.write.TransactAction;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.CancellationReasonCode;
import dev.partita.model.api.ParameterizedStatement;
import dev.partita.model.api.ReturnValuesOnConditionCheckFailure;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.ItemCondition;
import dev.partita.model.partiql.BoundStatement;
import dev.partita.model.partiql.Returning;
import org.jspecify.annotations.Nullable;

/** The statements of a transaction as the actions of TransactWriteItems that they are. */
final class StatementActions {
  private static final TransactAction.OnFailure DUPLICATE =
      new TransactAction.OnFailure(
          CancellationReasonCode.DUPLICATE_ITEM, StatementWrites.DUPLICATE_MESSAGE, false);

  private StatementActions() {}

  /**
   * Checks the form of a statement, whatever the values in it.
   *
   * @param table null if it does not exist; then fewer checks are possible
   * @throws ExpressionException with AWS's text if a transaction does not take it
   * @throws ApiException likewise
   */
  static void check(@Nullable TableDescriptor table, BoundStatement statement) {
    if (statement instanceof BoundStatement.Exists exists && exists.source().index() != null) {
      throw new ExpressionException("Operations on indices are not supported in transactions");
    }
    if (table == null) {
      return;
    }
    switch (statement) {
      case BoundStatement.Insert _ -> {}
      case BoundStatement.Update update -> checkReturning(update.returning());
      case BoundStatement.Delete delete -> {
        delete.checkReturning();
        checkReturning(delete.returning());
      }
      case BoundStatement.Exists exists -> {
        if (ItemCondition.ofCheck(exists.where(), table.keySchema()) == null) {
          throw new ExpressionException(
              "EXISTS() must contain a single item read with additional condition");
        }
      }
      case BoundStatement.Select select -> {
        if (select.source().index() != null) {
          throw new ExpressionException("Reads on indices are not supported within transactions.");
        }
        if (ItemCondition.ofRead(select.where(), table.keySchema()) == null) {
          StatementReadPlanner.plan(table, select, true); // Throws any other error first.
          throw new ExpressionException(StatementReadPlanner.keyMissing("ExecuteTransaction"));
        }
      }
    }
  }

  private static void checkReturning(@Nullable Returning returning) {
    if (returning != null) {
      throw new ExpressionException("RETURNING clause is not supported in ExecuteTransaction.");
    }
  }

  /** The action of a checked statement; throws ApiException if it names no item. */
  static TransactAction of(
      TableDescriptor table, BoundStatement statement, ParameterizedStatement request) {
    KeySchema key = table.keySchema();
    TransactAction.OnFailure onFailure =
        TransactAction.OnFailure.of(
            request.returnValuesOnConditionCheckFailure()
                == ReturnValuesOnConditionCheckFailure.ALL_OLD);
    return switch (statement) {
      case BoundStatement.Write write ->
          new TransactAction(
              write.table(),
              bind(key, write, request),
              write instanceof BoundStatement.Insert ? DUPLICATE : onFailure);
      case BoundStatement.Exists exists -> {
        ItemCondition where = ItemCondition.ofCheck(exists.where(), key);
        if (where == null) {
          throw ItemKeys.schemaMismatch();
        }
        yield new TransactAction(
            exists.table(), BoundWrite.check(where.key(), where.ofExisting(key)), onFailure);
      }
      case BoundStatement.Select _ -> throw new IllegalArgumentException("a transaction of reads");
    };
  }

  /** As on AWS, the error does not explain what is wrong with the clause. */
  private static BoundWrite bind(
      KeySchema key, BoundStatement.Write statement, ParameterizedStatement request) {
    try {
      return StatementWrites.bind(
          key,
          statement,
          RequestStatements.expressionBytes(request.statement(), request.parameters()));
    } catch (ExpressionException wrong) {
      throw ItemKeys.schemaMismatch();
    }
  }
}
