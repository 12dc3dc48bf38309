package dev.partita.model.api;

/** How several legacy conditions are combined; the default is AND. */
public enum ConditionalOperator {
  AND,
  OR
}
