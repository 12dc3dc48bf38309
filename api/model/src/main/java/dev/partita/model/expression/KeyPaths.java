package dev.partita.model.expression;

import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds invalid uses of key attributes: paths that lead into one, since they are scalars, and
 * comparisons of one with another attribute.
 *
 * <p>Source: ExtendDB's tests of PartiQL, which run against AWS (2026-11).
 */
final class KeyPaths {
  private static final String NOT_SCALAR =
      "Key attributes must be scalars; list random access '[]' and map lookup '.' are not allowed:"
          + " Key";

  private KeyPaths() {}

  /** Refuses a SELECT if such a path is anywhere in its condition. */
  static void checkRead(Condition where, KeySchema key) {
    List<String> names = names(where, key);
    if (!names.isEmpty()) {
      throw new ExpressionException(NOT_SCALAR + " " + names.getFirst());
    }
  }

  /** Refuses a write that compares such a path with a value. */
  static void checkTests(List<Condition> conditions, KeySchema key) {
    for (Condition condition : conditions) {
      if (isTest(condition)) {
        checkRead(condition, key);
      }
    }
  }

  /** Refuses a write with such a path in any other condition. */
  static void checkOthers(List<Condition> conditions, KeySchema key) {
    List<String> names = new ArrayList<>();
    conditions.forEach(condition -> names.addAll(names(condition, key)));
    if (!names.isEmpty()) {
      boolean ofSortKey =
          !key.sortKeys().isEmpty() && names.contains(key.sortKeys().getFirst().name());
      throw new ExpressionException(
          NOT_SCALAR + ": " + (ofSortKey ? key.sortKeys().getFirst().name() : names.getFirst()));
    }
  }

  /** Refuses a read by key whose filter has a key attribute, as {@link #isKeyFilter} finds. */
  static void checkFilter(List<Condition> conditions, KeySchema key) {
    Set<String> names = new HashSet<>();
    conditions.stream()
        .filter(condition -> isKeyFilter(condition, key))
        .forEach(condition -> names.addAll(condition.topLevelAttributes()));
    for (KeyAttribute attribute : key.attributes().reversed()) {
      if (names.contains(attribute.name())) {
        throw new ExpressionException(
            "Filter Expression can only contain non-primary key attributes: Primary key attribute: "
                + attribute.name());
      }
    }
  }

  /**
   * Whether AWS passes a condition on as the filter of a read by key, although it may contain a key
   * attribute: a comparison of two attributes, or a NOT that AND or OR ties to other attributes.
   *
   * <p>Source: dynoxide's tests, captured on AWS on 5 and 6 November 2026.
   */
  static boolean isKeyFilter(Condition condition, KeySchema key) {
    return switch (condition) {
      case Conditions.AnyOf(List<Condition> parts) ->
          parts.stream().anyMatch(part -> part instanceof Conditions.Not && hasKey(part, key))
              && parts.stream().anyMatch(part -> !hasKey(part, key));
      case Conditions.Not(Condition part) -> mixes(part, key);
      case Condition other -> comparesPaths(other);
    };
  }

  /** Whether AND or OR joins a condition on the key with one on other attributes. */
  private static boolean mixes(Condition condition, KeySchema key) {
    return switch (condition) {
      case Conditions.Not(Condition part) -> mixes(part, key);
      case Conditions.AllOf _, Conditions.AnyOf _ ->
          hasKey(condition, key)
              && !condition.topLevelAttributes().stream().allMatch(key::contains);
      case Condition _ -> false;
    };
  }

  private static boolean hasKey(Condition condition, KeySchema key) {
    return condition.topLevelAttributes().stream().anyMatch(key::contains);
  }

  private static boolean comparesPaths(Condition condition) {
    return condition instanceof Conditions.Compare(Comparator ignored, Operand left, Operand right)
        && left instanceof Operand.OfPath
        && right instanceof Operand.OfPath;
  }

  private static List<String> names(Condition condition, KeySchema key) {
    List<String> names = new ArrayList<>();
    Conditions.forEachPath(
        condition,
        path -> {
          if (!path.rest().isEmpty() && key.contains(path.top())) {
            names.add(path.top());
          }
        });
    return names;
  }

  private static boolean isTest(Condition condition) {
    return switch (condition) {
      case Conditions.Compare(Comparator _, Operand left, Operand right) ->
          left instanceof Operand.OfPath
              ? right instanceof Operand.Literal
              : left instanceof Operand.Literal && right instanceof Operand.OfPath;
      case Conditions.Between(Operand tested, Operand low, Operand high) ->
          tested instanceof Operand.OfPath
              && low instanceof Operand.Literal
              && high instanceof Operand.Literal;
      case Conditions.In(Operand tested, List<Operand> candidates) ->
          tested instanceof Operand.OfPath
              && candidates.stream().allMatch(Operand.Literal.class::isInstance);
      case Conditions.BeginsWith(Operand tested, Operand prefix) ->
          tested instanceof Operand.OfPath && prefix instanceof Operand.Literal;
      case Conditions.Contains(Operand tested, Operand part) ->
          tested instanceof Operand.OfPath && part instanceof Operand.Literal;
      case Conditions.HasType _ -> true;
      case Condition _ -> false;
    };
  }
}
