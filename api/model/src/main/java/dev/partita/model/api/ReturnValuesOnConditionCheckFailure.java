package dev.partita.model.api;

/** Whether the error for a failed condition contains the item. */
public enum ReturnValuesOnConditionCheckFailure {
  ALL_OLD,
  NONE
}
