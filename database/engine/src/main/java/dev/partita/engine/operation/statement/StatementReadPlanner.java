package dev.partita.engine.operation.statement;

import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.engine.operation.RequestExpressions;
import dev.partita.engine.operation.read.ReadFields;
import dev.partita.engine.operation.read.ReadSource;
import dev.partita.engine.operation.read.TableSource;
import dev.partita.engine.operation.statement.StatementRead.Part;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ApiException;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.KeyBranch;
import dev.partita.model.expression.KeyBranches;
import dev.partita.model.expression.Projection;
import dev.partita.model.partiql.BoundStatement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a SELECT is read: by keys if its WHERE clause limits which item collections can
 * match, otherwise all of the table or index.
 *
 * <p>Source: AWS, "PartiQL select statements for DynamoDB"; error texts as AWS answers them.
 */
final class StatementReadPlanner {
  private StatementReadPlanner() {}

  static StatementRead plan(
      TableDescriptor table, BoundStatement.Select select, boolean consistent) {
    ReadSource source = source(table, select.source().index(), consistent);
    KeySchema key = source.key();
    Condition where = select.where();
    if (where != null && source instanceof TableSource) {
      RequestExpressions.check(() -> KeyBranches.checkScalars(where, key));
    }
    StatementOrder.checkAttributes(select, key);
    List<KeyBranch> reads =
        where == null ? null : RequestExpressions.checked(() -> KeyBranches.of(where, key));
    StatementOrder order = StatementOrder.of(select, key, reads);
    List<Part> parts;
    if (reads == null) {
      parts = everything(source, where);
    } else {
      parts = StatementRanges.of(reads, source, order);
      ReadFields.checkFilter(source, KeyBranch.sharedFilter(reads));
    }
    return new StatementRead(
        source,
        parts,
        order.sortKeys(),
        select.projection(),
        fetchesItems(source, select.projection()),
        consistent);
  }

  /**
   * What is read where AWS reads all of the table or index: only the item collections that can
   * match, if the clause names them.
   */
  private static List<Part> everything(ReadSource source, @Nullable Condition where) {
    List<KeyBranch> enclosing = where == null ? null : KeyBranches.enclosing(where, source.key());
    return enclosing == null
        ? List.of(new Part(source.segment(0, 1), where))
        : StatementRanges.of(enclosing, source, StatementOrder.OF_KEYS);
  }

  /**
   * AWS's error text for a SELECT that does not read one item by its key.
   *
   * @param operation the operation whose statements must do so
   */
  static String keyMissing(String operation) {
    return "Select statements within "
        + operation
        + " must specify the primary key in the where clause.";
  }

  /** Checks that an index, if it is there, has a key that PartiQL can read by. */
  static void checkKey(TableDescriptor table, @Nullable String indexName) {
    Index index = indexName == null ? null : table.index(indexName);
    if (index == null) {
      return;
    }
    KeySchema key = index.key();
    if (key.partitionKeys().size() > 1 || key.sortKeys().size() > 1) {
      throw ApiException.validation(
          "PartiQL statements cannot be executed on tables with multi-attribute HASH keys or"
              + " multi-attribute RANGE keys.");
    }
  }

  private static ReadSource source(
      TableDescriptor table, @Nullable String indexName, boolean consistent) {
    checkKey(table, indexName);
    if (indexName != null) {
      Index index = table.index(indexName);
      if (index instanceof VectorIndex) {
        throw ApiException.validation("Scan operation not supported on this index type");
      }
      if (index == null || !index.isKnownToReaders()) {
        throw ApiException.validation("The table does not have the specified index");
      }
      if (consistent && !index.isConsistent()) {
        throw ApiException.validation(
            "Strongly consistent read is not supported on Global Secondary Indexes");
      }
    }
    return ReadSource.of(table, indexName, consistent);
  }

  /** Items are fetched only for what is returned, and only if the index is consistent with them. */
  private static boolean fetchesItems(ReadSource source, Projection projection) {
    Index index = source.index();
    List<String> missing = ReadFields.missing(source, projection.topLevelAttributes());
    if (index == null || missing.isEmpty()) {
      return false;
    }
    if (!index.isConsistent()) {
      throw ReadFields.notProjected(index, missing);
    }
    return true;
  }
}
