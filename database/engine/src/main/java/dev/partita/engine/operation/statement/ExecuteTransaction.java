package dev.partita.engine.operation.statement;

import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.operation.RequestExpressions;
import dev.partita.engine.operation.read.TransactGetItems;
import dev.partita.engine.operation.write.RequestDigest;
import dev.partita.engine.operation.write.TransactAction;
import dev.partita.engine.operation.write.TransactWriteItems;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.Item;
import dev.partita.model.api.ApiCallback;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.ExecuteTransactionRequest;
import dev.partita.model.api.ExecuteTransactionResponse;
import dev.partita.model.api.ParameterizedStatement;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.ItemCondition;
import dev.partita.model.expression.StatementBinding;
import dev.partita.model.partiql.BoundStatement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * ExecuteTransaction: a TransactGetItems of SELECTs, or a TransactWriteItems of all other
 * statements. A statement that is wrong in itself fails the request; a missing table or a key that
 * does not fit cancels the transaction.
 *
 * <p>Source: AWS, "Performing transactions with PartiQL for DynamoDB", and answers of AWS.
 */
public final class ExecuteTransaction {
  private final RequestStatements statements;
  private final RequestRouter router;
  private final TransactWriteItems writes;
  private final TransactGetItems reads;

  public ExecuteTransaction(
      RequestStatements statements,
      RequestRouter router,
      TransactWriteItems writes,
      TransactGetItems reads) {
    this.statements = statements;
    this.router = router;
    this.writes = writes;
    this.reads = reads;
  }

  /** A statement with its table, which is null if it does not exist. */
  private record Member(BoundStatement statement, @Nullable TableDescriptor table) {
    boolean reads() {
      return statement instanceof BoundStatement.Select;
    }
  }

  /** As AWS, it checks one statement after the other. */
  public void execute(ExecuteTransactionRequest request, ApiCallback callback) {
    List<Member> members = new ArrayList<>(request.transactStatements().size());
    for (ParameterizedStatement statement : request.transactStatements()) {
      Member member = member(members.size(), statement);
      if (!members.isEmpty() && members.getFirst().reads() != member.reads()) {
        throw ApiException.validation(
            "ExecuteTransaction API does not support both read and write operations in the same"
                + " request.");
      }
      members.add(member);
    }
    if (members.getFirst().reads()) {
      read(request, members, callback);
    } else {
      write(request, members, callback);
    }
  }

  private Member member(int index, ParameterizedStatement request) {
    StatementBinding parameters =
        RequestExpressions.checked(() -> RequestStatements.parameters(request.parameters()));
    try {
      BoundStatement statement = statements.bind(request.statement(), parameters);
      TableDescriptor table = router.find(statement.table());
      if (table != null && !table.servesItems()) {
        table = null;
      }
      StatementActions.check(table, statement);
      return new Member(statement, table);
    } catch (ExpressionException wrong) {
      throw invalid(index, RequestExpressions.messageOf(wrong));
    } catch (ApiException wrong) {
      throw invalid(index, wrong.error().message());
    }
  }

  private static ApiException invalid(int index, String message) {
    return ApiException.validation(
        "Validation failed in TransactStatements[" + index + "]: " + message);
  }

  private void read(ExecuteTransactionRequest request, List<Member> members, ApiCallback callback) {
    List<TransactGetItems.Get> gets = new ArrayList<>(members.size());
    StatementReasons reasons = new StatementReasons();
    for (Member member : members) {
      TableDescriptor table = member.table;
      if (table == null) {
        reasons.addTableNotFound();
      } else if (member.statement instanceof BoundStatement.Select select) {
        reasons.addCheck(() -> {
          Item key = ItemCondition.ofRead(select.where(), table.keySchema());
          if (key == null) {
            throw ItemKeys.schemaMismatch();
          }
          ItemKeys.ofKey(table, key); // Checks it.
          gets.add(
              new TransactGetItems.Get(
                  select.table(), key, select.projection().structured(), true));
        });
      }
    }
    reasons.throwIfAny();
    reads.execute(
        gets,
        request.returnConsumedCapacity(),
        read -> new ExecuteTransactionResponse(read.responses(), read.consumedCapacity()),
        callback);
  }

  private void write(
      ExecuteTransactionRequest request, List<Member> members, ApiCallback callback) {
    List<TransactAction> actions = new ArrayList<>(members.size());
    StatementReasons reasons = new StatementReasons();
    for (int index = 0; index < members.size(); index++) {
      BoundStatement statement = members.get(index).statement;
      TableDescriptor table = members.get(index).table;
      if (table == null) {
        reasons.addTableNotFound();
        continue;
      }
      ParameterizedStatement asked = request.transactStatements().get(index);
      reasons.addCheck(() -> {
        TransactAction action = StatementActions.of(table, statement, asked);
        action.write().plan(table); // Checks it.
        actions.add(action);
      });
    }
    reasons.throwIfAny();
    String token = request.clientRequestToken();
    writes.execute(
        actions,
        new TransactWriteItems.Settings(
            token == null ? null : RequestDigest.ofStatements(token, request.transactStatements()),
            request.returnConsumedCapacity(),
            null),
        done -> new ExecuteTransactionResponse(List.of(), done.consumedCapacity()),
        callback);
  }
}
