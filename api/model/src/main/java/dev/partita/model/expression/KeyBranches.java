package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.KeySchema;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides a WHERE clause into reads of item collections, as AWS does. AND and OR are multiplied out
 * where they concern the key; all other conditions stay together. An alternative can be read by key
 * if it names one partition key, has at most one condition on the sort key, and has no other
 * condition on key attributes. If any alternative cannot, AWS reads the whole table.
 *
 * <p>Source: AWS, "PartiQL select statements for DynamoDB"; paritysuite/dynamodb-conformance,
 * partiql/readCapacity, and ExtendDB's tests, both captured on AWS in November 2026.
 */
public final class KeyBranches {
  /**
   * The maximum number of alternatives to list. There may be very many: n pairs like {@code (s = 1
   * OR x = 1)} have 2^n. But then AWS refuses them or reads the whole table.
   */
  private static final int LISTED_MAX = 200;

  /** Up to this number, item collections are read one by one where AWS reads the whole table. */
  private static final int COLLECTIONS_MAX = 50;

  private final KeySchema schema;
  private final StatementTerms terms;

  private KeyBranches(KeySchema schema) {
    this.schema = schema;
    this.terms = new StatementTerms(schema);
  }

  /**
   * The reads by key from a table or index, in the order of the text; null if AWS reads everything.
   * If there are more than 200, only the first are returned.
   *
   * @throws ExpressionException with AWS's message if a value is empty or does not have the type of
   *     the key
   */
  public static @Nullable List<KeyBranch> of(Condition where, KeySchema schema) {
    KeyBranches branches = new KeyBranches(schema);
    List<KeyBranch> reads = new ArrayList<>();
    for (Mention alternative : branches.alternatives(where)) {
      if (!alternative.isReadByKey()) {
        return null;
      }
      KeyBranch read =
          new KeyBranch(
              alternative.partitions.getFirst(), alternative.sortKeys, alternative.others);
      read.check(schema);
      reads.add(read);
    }
    if (!branches.together(where).isReadByKey()) {
      return null;
    }
    reads.forEach(read -> KeyPaths.checkFilter(read.rest(), schema));
    return reads;
  }

  /**
   * Checks the paths of a clause on a table. Call this before all other checks.
   *
   * @throws ExpressionException with AWS's message if a path leads into a key attribute
   */
  public static void checkScalars(Condition where, KeySchema schema) {
    KeyPaths.checkRead(where, schema);
  }

  /**
   * The item collections that can contain items matching {@code where}, one read for each. For
   * clauses for which AWS reads everything. Null if any collection can, or more than 50.
   */
  public static @Nullable List<KeyBranch> enclosing(Condition where, KeySchema schema) {
    KeyBranches branches = new KeyBranches(schema);
    Set<AttributeValue> partitions = branches.partitions(where);
    if (partitions == null
        || partitions.isEmpty()
        || partitions.size() > COLLECTIONS_MAX
        || !partitions.stream().allMatch(schema.partitionKey()::takes)) {
      return null;
    }
    List<SortKeyCondition> sortKeys = new ArrayList<>();
    branches.collectBounds(where, sortKeys);
    return partitions.stream()
        .map(partition -> new KeyBranch(partition, sortKeys, List.of(where)))
        .toList();
  }

  /** The partition keys that matching items can have; null if they can have any. */
  private @Nullable Set<AttributeValue> partitions(Condition condition) {
    return switch (condition) {
      case Conditions.AllOf(List<Condition> parts) -> {
        Set<AttributeValue> common = null;
        for (Condition part : parts) {
          Set<AttributeValue> some = partitions(part);
          if (common == null) {
            common = some;
          } else if (some != null) {
            common.retainAll(some);
          }
        }
        yield common;
      }
      case Conditions.AnyOf(List<Condition> parts) -> {
        Set<AttributeValue> all = new LinkedHashSet<>();
        for (Condition part : parts) {
          Set<AttributeValue> some = partitions(part);
          if (some == null) {
            yield null;
          }
          all.addAll(some);
        }
        yield all;
      }
      case Condition other ->
          terms.of(other) instanceof StatementTerms.PartitionKeys(List<AttributeValue> values)
              ? new LinkedHashSet<>(values)
              : null;
    };
  }

  /** Collects the conditions on the sort key that all matching items satisfy. */
  private void collectBounds(Condition condition, List<SortKeyCondition> bounds) {
    if (condition instanceof Conditions.AllOf(List<Condition> parts)) {
      parts.forEach(part -> collectBounds(part, bounds));
    } else if (terms.of(condition)
            instanceof StatementTerms.SortKeys(List<SortKeyCondition> alternatives)
        && alternatives.size() == 1
        && alternatives.getFirst().values().stream()
            .allMatch(schema.sortKeys().getFirst()::takes)) {
      bounds.add(alternatives.getFirst());
    }
  }

  /**
   * The key conditions of one alternative, or of several together.
   *
   * @param pinned whether each of them names a partition key
   * @param partitions the partition keys that they name; at most two different ones are kept
   * @param sortKeys their conditions on the sort key; at most two different ones are kept
   * @param more whether one of them has more conditions on the key than a read by key allows
   * @param others the conditions of one alternative that do not concern the key
   */
  private record Mention(
      boolean pinned,
      List<AttributeValue> partitions,
      List<SortKeyCondition> sortKeys,
      boolean more,
      List<Condition> others) {
    private static final Mention NONE = new Mention(false, List.of(), List.of(), false, List.of());

    boolean isReadByKey() {
      return pinned && !more;
    }

    /** Combines two sets of conditions with AND. */
    Mention and(Mention other) {
      return new Mention(
          pinned || other.pinned,
          some(partitions, other.partitions),
          some(sortKeys, other.sortKeys),
          more
              || other.more
              || differ(partitions, other.partitions)
              || differ(sortKeys, other.sortKeys),
          joined(others, other.others));
    }

    /** Combines two sets of conditions with OR. */
    Mention or(Mention other) {
      return new Mention(
          pinned && other.pinned,
          some(partitions, other.partitions),
          some(sortKeys, other.sortKeys),
          more || other.more,
          List.of());
    }

    private static <T> boolean differ(List<T> first, List<T> second) {
      return !first.isEmpty() && !second.isEmpty() && some(first, second).size() > 1;
    }

    private static <T> List<T> some(List<T> first, List<T> second) {
      if (first.size() > 1 || second.isEmpty()) {
        return first;
      }
      return first.isEmpty()
          ? second
          : Stream.concat(first.stream(), second.stream()).distinct().limit(2).toList();
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
      List<T> both = new ArrayList<>(first.size() + second.size());
      both.addAll(first);
      both.addAll(second);
      return both;
    }
  }

  /** The first alternatives of a condition, in the order of the text. */
  private List<Mention> alternatives(Condition condition) {
    if (condition instanceof Conditions.AllOf(List<Condition> parts)) {
      List<Mention> product = List.of(Mention.NONE);
      for (Condition part : parts) {
        product = product(product, alternatives(part));
      }
      return product;
    }
    if (condition instanceof Conditions.AnyOf(List<Condition> parts)
        && terms.isAboutKey(condition)
        && !KeyPaths.isKeyFilter(condition, schema)) {
      return parts.stream().flatMap(part -> alternatives(part).stream()).limit(LISTED_MAX).toList();
    }
    return mentions(condition);
  }

  private static List<Mention> product(List<Mention> first, List<Mention> second) {
    List<Mention> product = new ArrayList<>();
    for (Mention one : first) {
      for (Mention other : second) {
        if (product.size() == LISTED_MAX) {
          return product;
        }
        product.add(one.and(other));
      }
    }
    return product;
  }

  /** The conditions of all alternatives together, without listing them. */
  private Mention together(Condition condition) {
    return switch (condition) {
      case Conditions.AllOf(List<Condition> parts) ->
          parts.stream().map(this::together).reduce(Mention.NONE, Mention::and);
      case Conditions.AnyOf(List<Condition> parts) when !KeyPaths.isKeyFilter(condition, schema) ->
          parts.stream().map(this::together).reduce(Mention::or).orElse(Mention.NONE);
      case Condition other -> mentions(other).stream().reduce(Mention::or).orElse(Mention.NONE);
    };
  }

  /** The alternatives of a condition without AND and OR: one for each value of an IN. */
  private List<Mention> mentions(Condition condition) {
    return switch (terms.of(condition)) {
      case StatementTerms.PartitionKeys(List<AttributeValue> values) ->
          values.stream()
              .map(value -> new Mention(true, List.of(value), List.of(), false, List.of()))
              .toList();
      case StatementTerms.SortKeys(List<SortKeyCondition> conditions) ->
          conditions.stream()
              .map(sortKey -> new Mention(false, List.of(), List.of(sortKey), false, List.of()))
              .toList();
      case null ->
          List.of(
              new Mention(
                  false,
                  List.of(),
                  List.of(),
                  terms.isAboutKey(condition) && !KeyPaths.isKeyFilter(condition, schema),
                  List.of(condition)));
    };
  }
}
