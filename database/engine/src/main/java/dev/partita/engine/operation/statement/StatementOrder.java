package dev.partita.engine.operation.statement;

import dev.partita.model.KeySchema;
import dev.partita.model.api.ApiException;
import dev.partita.model.expression.KeyBranch;
import dev.partita.model.partiql.BoundStatement;
import dev.partita.model.partiql.OrderKey;
import dev.partita.storage.Direction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a SELECT that reads by the key returns what it finds.
 *
 * @param partitions of the item collections, by partition key
 * @param sortKeys inside an item collection
 */
record StatementOrder(Direction partitions, Direction sortKeys) {
  static final StatementOrder OF_KEYS = new StatementOrder(Direction.FORWARD, Direction.FORWARD);

  /**
   * The order that ORDER BY asks for.
   *
   * <p>Source: AWS, "PartiQL select statements for DynamoDB", and answers of AWS.
   *
   * @param reads what the statement reads by the key; null if AWS reads everything
   */
  static StatementOrder of(
      BoundStatement.Select select, KeySchema key, @Nullable List<KeyBranch> reads) {
    if (select.orderBy().isEmpty()) {
      return OF_KEYS;
    }
    checkReads(select, key, reads);
    Direction partitions = Direction.FORWARD;
    // As on AWS, an order by the partition key alone reverses the sort key.
    Direction sortKeys = Direction.BACKWARD;
    for (OrderKey order : select.orderBy()) {
      Direction direction = order.descending() ? Direction.BACKWARD : Direction.FORWARD;
      if (order.attribute().equals(key.partitionKey().name())) {
        partitions = direction;
      } else {
        sortKeys = direction;
      }
    }
    return new StatementOrder(partitions, sortKeys);
  }

  /**
   * Checks what AWS checks before the values of keys: that ORDER BY names attributes of the key.
   */
  static void checkAttributes(BoundStatement.Select select, KeySchema key) {
    if (select.orderBy().isEmpty()) {
      return;
    }
    if (select.where() == null) {
      throw ApiException.validation(
          "Must have WHERE clause in the statement when using ORDER BY clause.");
    }
    for (OrderKey order : select.orderBy()) {
      if (!key.contains(order.attribute())) {
        throw ApiException.validation(
            "Attribute "
                + order.attribute()
                + " in ORDER BY clause must be part of the primary key");
      }
    }
  }

  private static void checkReads(
      BoundStatement.Select select, KeySchema key, @Nullable List<KeyBranch> reads) {
    if (reads == null) {
      throw ApiException.validation(
          "Must have at least one non-optional hash key condition in WHERE clause when using ORDER"
              + " BY clause.");
    }
    String partitionKey = key.partitionKey().name();
    if (reads.stream().map(KeyBranch::partitionKey).distinct().count() > 1
        && select.orderBy().stream().noneMatch(order -> order.attribute().equals(partitionKey))) {
      throw ApiException.validation(
          "Must have hash key in ORDER BY clause when more than one hash key condition specified in"
              + " WHERE clause.");
    }
  }
}
