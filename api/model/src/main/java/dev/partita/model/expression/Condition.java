package dev.partita.model.expression;

import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A condition whose placeholders are replaced, from an expression or a legacy parameter. Immutable.
 */
public sealed interface Condition
    permits Conditions.AllOf,
        Conditions.AnyOf,
        Conditions.Not,
        Conditions.Compare,
        Conditions.Between,
        Conditions.In,
        Conditions.Exists,
        Conditions.HasType,
        Conditions.BeginsWith,
        Conditions.Contains,
        Conditions.LegacyFilter {

  /**
   * Whether {@code item} satisfies the condition. Use {@link Item#EMPTY} if there is no item.
   *
   * @throws ExpressionException if the evaluation takes too long
   */
  default boolean matches(Item item) {
    return matches(item, new EvaluationCost());
  }

  /** Like the method above. Adds the evaluated bytes to {@code cost}. */
  default boolean matches(Item item, EvaluationCost cost) {
    try (var _ = DecodeMemory.reserve(item)) {
      return holds(new EvaluatedItem(item, cost));
    }
  }

  /** Evaluates the condition as a part of a larger one. */
  boolean holds(EvaluatedItem item);

  /** The names of the top-level attributes in the condition. */
  default Set<String> topLevelAttributes() {
    Set<String> names = new LinkedHashSet<>();
    Conditions.forEachPath(this, path -> names.add(path.top()));
    return names;
  }

  /**
   * Checks the filter of a Query, which must not contain key attributes of the table or index.
   *
   * @throws ExpressionException with AWS's message if it does
   */
  default void checkNoKeys(KeySchema key) {
    String parameter =
        this instanceof Conditions.LegacyFilter ? "QueryFilter" : "Filter Expression";
    Set<String> names = topLevelAttributes();
    for (KeyAttribute attribute : key.attributes()) {
      if (names.contains(attribute.name())) {
        throw new ExpressionException(
            parameter
                + " can only contain non-primary key attributes: Primary key attribute: "
                + attribute.name());
      }
    }
  }
}
