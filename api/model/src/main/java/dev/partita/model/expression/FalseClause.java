package dev.partita.model.expression;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A comparison or function, possibly negated, because of which a condition is false.
 *
 * @param readings what the item has at each path of the clause
 */
public record FalseClause(Condition clause, List<Reading> readings) {
  /** {@code value} is null if the item has nothing at the path. */
  public record Reading(Path path, @Nullable AttributeValue value) {}

  /**
   * The clauses that make {@code condition} false, in its order; none if it is true. A false clause
   * in a true alternative is not among them.
   *
   * @throws ExpressionException if evaluating all clauses takes too long
   */
  public static List<FalseClause> of(Condition condition, Item item) {
    try (var _ = DecodeMemory.reserve(item)) {
      EvaluatedItem evaluated = new EvaluatedItem(item);
      List<Condition> clauses = new ArrayList<>();
      collect(condition, true, evaluated, clauses);
      return clauses.stream().map(clause -> read(clause, evaluated)).toList();
    }
  }

  /** Returns whether the condition has the {@code wanted} result; otherwise adds the causes. */
  private static boolean collect(
      Condition condition, boolean wanted, EvaluatedItem item, List<Condition> clauses) {
    return switch (condition) {
      case Conditions.LegacyFilter(Condition inner) -> collect(inner, wanted, item, clauses);
      case Conditions.Not(Condition part) -> collect(part, !wanted, item, clauses);
      case Conditions.AllOf(List<Condition> parts) -> collect(parts, wanted, wanted, item, clauses);
      case Conditions.AnyOf(List<Condition> parts) ->
          collect(parts, !wanted, wanted, item, clauses);
      case Condition clause -> {
        boolean isMet = clause.holds(item) == wanted;
        if (!isMet) {
          clauses.add(wanted ? clause : new Conditions.Not(clause));
        }
        yield isMet;
      }
    };
  }

  private static boolean collect(
      List<Condition> parts,
      boolean needsAll,
      boolean wanted,
      EvaluatedItem item,
      List<Condition> clauses) {
    int before = clauses.size();
    boolean hasMetAll = true;
    for (Condition part : parts) {
      if (!collect(part, wanted, item, clauses)) {
        hasMetAll = false;
      } else if (!needsAll) {
        clauses.subList(before, clauses.size()).clear();
        return true;
      }
    }
    return needsAll && hasMetAll;
  }

  private static FalseClause read(Condition clause, EvaluatedItem item) {
    Set<Path> paths = new LinkedHashSet<>();
    Conditions.forEachPath(clause, paths::add);
    return new FalseClause(
        clause, paths.stream().map(path -> new Reading(path, path.find(item))).toList());
  }

  /** Whether the clause only tests if an attribute exists. */
  public boolean testsExistence() {
    return (clause instanceof Conditions.Not(Condition part) ? part : clause)
        instanceof Conditions.Exists;
  }
}
