package dev.partita.access.authorization;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeySchema;
import dev.partita.model.api.ReturnValue;
import dev.partita.model.api.ReturnValuesOnConditionCheckFailure;
import dev.partita.model.expression.Condition;
import dev.partita.model.expression.ExpressionException;
import dev.partita.model.expression.ItemCondition;
import dev.partita.model.expression.KeyBranch;
import dev.partita.model.expression.KeyBranches;
import dev.partita.model.expression.StatementBinding;
import dev.partita.model.expression.UpdateAttributes;
import dev.partita.model.partiql.BoundStatement;
import dev.partita.model.partiql.Returning;
import dev.partita.model.partiql.StatementCompiler;
import dev.partita.model.partiql.TableSource;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The permissions that PartiQL statements need. */
final class StatementChecks {
  private static final int STATEMENT_TEXTS_MAX = 2_000;
  private static final String SELECT = "PartiQLSelect";

  private final Resources resources;
  private final StatementCompiler compiler = new StatementCompiler(STATEMENT_TEXTS_MAX);

  StatementChecks(Resources resources) {
    this.resources = resources;
  }

  /**
   * Adds one statement. An invalid one needs no permission: the engine parses it with the same code
   * and rejects it.
   *
   * @param enclosing the transaction's operation; null outside a transaction
   */
  void add(
      String text,
      @Nullable List<AttributeValue> parameters,
      @Nullable ReturnValuesOnConditionCheckFailure onFailure,
      @Nullable String enclosing,
      Checks checks) {
    BoundStatement statement;
    try {
      statement =
          compiler.bind(
              text,
              new StatementBinding(parameters == null ? List.of() : parameters),
              // The error of such a statement tells whether its table exists.
              source -> access(source).within(enclosing).addTo(checks, SELECT));
    } catch (ExpressionException invalid) {
      return;
    }
    boolean returnsOld = ItemChecks.returnsOld(onFailure);
    switch (statement) {
      case BoundStatement.Select select -> select(select).within(enclosing).addTo(checks, SELECT);
      case BoundStatement.Exists exists ->
          exists(exists, returnsOld).within(enclosing).addTo(checks, SELECT, returnsOld);
      case BoundStatement.Insert insert ->
          new ItemAccess(resources, insert.table(), null)
              .items(List.of(insert.item()))
              .returning(null)
              .within(enclosing)
              .addTo(checks, "PartiQLInsert", returnsOld);
      case BoundStatement.Update update ->
          write(update.table(), update.where(), update.returning())
              .naming(() -> UpdateAttributes.of(update.update()))
              .within(enclosing)
              .addTo(checks, "PartiQLUpdate", returnsOld);
      case BoundStatement.Delete delete ->
          write(delete.table(), delete.where(), delete.returning())
              .within(enclosing)
              .addTo(checks, "PartiQLDelete", returnsOld);
    }
  }

  private ItemAccess access(TableSource source) {
    return new ItemAccess(resources, source.table(), source.index());
  }

  private ItemAccess select(BoundStatement.Select select) {
    Condition where = select.where();
    return access(select.source())
        .reading(null, !select.projection().isAll())
        .naming(select.projection()::topLevelAttributes)
        .naming(() -> namesOf(where))
        .partitions(schema -> partitionsRead(where, schema))
        .scanningIf(schema ->
            where == null
                || (ItemCondition.ofRead(where, schema) == null
                    && KeyBranches.of(where, schema) == null));
  }

  /** Follows the planners of the engine: one item, reads by key, or the collections that match. */
  private static List<AttributeValue> partitionsRead(@Nullable Condition where, KeySchema schema) {
    if (where == null) {
      return List.of();
    }
    Item key = ItemCondition.ofRead(where, schema);
    if (key != null) {
      return ItemAccess.partitionKeysOf(List.of(key), schema);
    }
    List<KeyBranch> reads = KeyBranches.of(where, schema);
    if (reads == null) {
      reads = KeyBranches.enclosing(where, schema);
    }
    return reads == null ? List.of() : reads.stream().map(KeyBranch::partitionKey).toList();
  }

  private ItemAccess exists(BoundStatement.Exists exists, boolean returnsItem) {
    return access(exists.source())
        .reading(null, !returnsItem)
        .returning(null)
        .naming(() -> namesOf(exists.where()))
        .scanningIf(_ -> false)
        .partitions(schema -> partitionOf(ItemCondition.ofCheck(exists.where(), schema), schema));
  }

  private ItemAccess write(String table, @Nullable Condition where, @Nullable Returning returning) {
    return new ItemAccess(resources, table, null)
        .naming(() -> namesOf(where))
        .partitions(schema -> partitionOf(ItemCondition.ofWrite(where, schema), schema))
        .returning(returning == null ? null : returnValue(returning));
  }

  private static ReturnValue returnValue(Returning returning) {
    return switch (returning) {
      case ALL_OLD -> ReturnValue.ALL_OLD;
      case ALL_NEW -> ReturnValue.ALL_NEW;
      case MODIFIED_OLD -> ReturnValue.UPDATED_OLD;
      case MODIFIED_NEW -> ReturnValue.UPDATED_NEW;
    };
  }

  private static List<AttributeValue> partitionOf(@Nullable ItemCondition item, KeySchema schema) {
    return item == null ? List.of() : ItemAccess.partitionKeysOf(List.of(item.key()), schema);
  }

  private static Collection<String> namesOf(@Nullable Condition where) {
    return where == null ? List.of() : where.topLevelAttributes();
  }
}
