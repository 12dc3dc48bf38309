package dev.partita.model.partiql;

import dev.partita.model.Item;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.Projection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement with its parameter values. Immutable. */
public sealed interface BoundStatement {

  /** The name of the table that the statement reads or writes. */
  String table();

  /**
   * SELECT.
   *
   * @param where null to read everything
   */
  record Select(
      TableSource source, Projection projection, @Nullable Condition where, List<OrderKey> orderBy)
      implements BoundStatement {
    @Override
    public String table() {
      return source.table();
    }
  }

  /** A statement that writes one item. */
  sealed interface Write extends BoundStatement {}

  /** INSERT. */
  record Insert(String table, Item item) implements Write {}

  /** UPDATE. */
  record Update(
      String table,
      dev.partita.model.expression.Update update,
      @Nullable Condition where,
      @Nullable Returning returning)
      implements Write {}

  /** DELETE. */
  record Delete(String table, @Nullable Condition where, @Nullable Returning returning)
      implements Write {

    /**
     * Checks that the statement returns nothing or the old item.
     *
     * @throws ExpressionException with AWS's message if not
     */
    public void checkReturning() {
      if (returning != null && returning != Returning.ALL_OLD) {
        throw new ExpressionException(
            "Invalid returning clause: RETURNING "
                + returning.text()
                + ". Only RETURNING ALL OLD * is allowed in DELETE statements.");
      }
    }
  }

  /** EXISTS: a condition of a transaction. */
  record Exists(TableSource source, @Nullable Condition where) implements BoundStatement {
    @Override
    public String table() {
      return source.table();
    }
  }
}
