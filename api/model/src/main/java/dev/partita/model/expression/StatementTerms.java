package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.KeySchema;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds conditions on key attributes in a WHERE clause. */
final class StatementTerms {
  private final KeySchema schema;

  StatementTerms(KeySchema schema) {
    this.schema = schema;
  }

  /** A condition on a key attribute that can be read as key ranges. */
  sealed interface Term {}

  /** The partition key equals one of these values. */
  record PartitionKeys(List<AttributeValue> values) implements Term {}

  /** The sort key satisfies one of these conditions. */
  record SortKeys(List<SortKeyCondition> conditions) implements Term {}

  /** Whether a condition contains a key attribute. */
  boolean isAboutKey(Condition condition) {
    return condition.topLevelAttributes().stream().anyMatch(schema::contains);
  }

  /** The term for a condition without AND and OR; null if it cannot be read as key ranges. */
  @Nullable Term of(Condition condition) {
    return switch (condition) {
      case Conditions.Compare(Comparator comparator, Operand left, Operand right) -> {
        if (left instanceof Operand.OfPath(Path path)
            && right instanceof Operand.Literal(AttributeValue value)) {
          yield comparison(path, comparator, value);
        }
        yield right instanceof Operand.OfPath(Path path)
                && left instanceof Operand.Literal(AttributeValue value)
            ? comparison(path, comparator.exchanged(), value)
            : null;
      }
      case Conditions.In(Operand operand, List<Operand> candidates) ->
          membership(operand, candidates);
      case Conditions.Between(Operand operand, Operand low, Operand high) ->
          low instanceof Operand.Literal(AttributeValue lower)
                  && high instanceof Operand.Literal(AttributeValue upper)
              ? sortTerm(operand, new SortKeyCondition.Between(lower, upper))
              : null;
      case Conditions.BeginsWith(Operand operand, Operand prefix) ->
          prefix instanceof Operand.Literal(AttributeValue beginning)
              ? sortTerm(operand, new SortKeyCondition.BeginsWith(beginning))
              : null;
      case Condition _ -> null;
    };
  }

  private @Nullable Term comparison(Path path, Comparator comparator, AttributeValue value) {
    if (path.equals(new Path(schema.partitionKey().name(), List.of()))) {
      return comparator == Comparator.EQUAL ? new PartitionKeys(List.of(value)) : null;
    }
    SortKeyCondition condition =
        switch (comparator) {
          case EQUAL -> new SortKeyCondition.Equal(value);
          case LESS -> new SortKeyCondition.Less(value);
          case LESS_OR_EQUAL -> new SortKeyCondition.LessOrEqual(value);
          case GREATER -> new SortKeyCondition.Greater(value);
          case GREATER_OR_EQUAL -> new SortKeyCondition.GreaterOrEqual(value);
          case NOT_EQUAL -> null;
        };
    return condition == null ? null : sortTerm(new Operand.OfPath(path), condition);
  }

  private @Nullable Term sortTerm(Operand operand, SortKeyCondition condition) {
    return operand instanceof Operand.OfPath(Path path)
            && path.rest().isEmpty()
            && isSortKey(path.top())
        ? new SortKeys(List.of(condition))
        : null;
  }

  private @Nullable Term membership(Operand operand, List<Operand> candidates) {
    List<AttributeValue> values = new ArrayList<>(candidates.size());
    for (Operand candidate : candidates) {
      if (candidate instanceof Operand.Literal(AttributeValue value)) {
        values.add(value);
      }
    }
    if (values.size() < candidates.size()
        || !(operand instanceof Operand.OfPath(Path path))
        || !path.rest().isEmpty()) {
      return null;
    }
    if (path.top().equals(schema.partitionKey().name())) {
      return new PartitionKeys(values);
    }
    List<SortKeyCondition> conditions = new ArrayList<>(values.size());
    values.forEach(value -> conditions.add(new SortKeyCondition.Equal(value)));
    return isSortKey(path.top()) ? new SortKeys(conditions) : null;
  }

  private boolean isSortKey(String name) {
    return !schema.sortKeys().isEmpty() && schema.sortKeys().getFirst().name().equals(name);
  }
}
