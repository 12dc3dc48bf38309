package dev.partita.model.expression;

import java.util.Set;

/**
 * The names of the functions in expressions and PartiQL statements.
 *
 * <p>Source: AWS, "Condition and filter expressions, operators, and functions" and "Using update
 * expressions in DynamoDB".
 */
public final class FunctionNames {
  /** The functions of conditions, filters and WHERE clauses. */
  public static final Set<String> OF_CONDITIONS =
      Set.of(
          "attribute_exists",
          "attribute_not_exists",
          "attribute_type",
          "begins_with",
          "contains",
          "size");

  /** The functions for the values of SET. */
  public static final Set<String> OF_UPDATES = Set.of("if_not_exists", "list_append");

  private FunctionNames() {}
}
