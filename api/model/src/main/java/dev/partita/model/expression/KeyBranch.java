package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One of the reads into which a WHERE clause is divided: a part of one item collection.
 *
 * @param sortKey conditions on the sort key that must all hold; empty for the whole collection
 * @param rest all other conditions
 */
public record KeyBranch(
    AttributeValue partitionKey, List<SortKeyCondition> sortKey, List<Condition> rest) {

  /** All other conditions as one, or null. */
  public @Nullable Condition filter() {
    return joined(rest);
  }

  /**
   * The conditions that all reads share besides their keys, if they come from the same part of the
   * text; otherwise null.
   */
  public static @Nullable Condition sharedFilter(List<KeyBranch> reads) {
    List<Condition> shared = new ArrayList<>(reads.getFirst().rest);
    for (KeyBranch read : reads) {
      Set<Condition> same = Collections.newSetFromMap(new IdentityHashMap<>());
      same.addAll(read.rest);
      shared.retainAll(same);
    }
    return joined(shared);
  }

  private static @Nullable Condition joined(List<Condition> conditions) {
    return conditions.size() > 1
        ? new Conditions.AllOf(conditions)
        : conditions.isEmpty() ? null : conditions.getFirst();
  }

  /**
   * Checks the key values. Like AWS, checks the sort key first.
   *
   * @throws ExpressionException with AWS's message if a value is empty or does not have the type of
   *     the key
   */
  void check(KeySchema schema) {
    KeyAttribute sortAttribute = schema.sortKey();
    if (sortAttribute != null) {
      for (SortKeyCondition condition : sortKey) {
        condition.values().forEach(value -> check(sortAttribute, value));
      }
    }
    check(schema.partitionKey(), partitionKey);
  }

  private static void check(KeyAttribute attribute, AttributeValue value) {
    ItemCondition.checkType(attribute, value);
    KeyCondition.checkNotEmpty(attribute, value);
  }
}
