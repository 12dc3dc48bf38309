package dev.partita.model.api;

/** Which details of the consumed capacity a response contains. */
public enum ReturnConsumedCapacity {
  INDEXES,
  TOTAL,
  NONE
}
