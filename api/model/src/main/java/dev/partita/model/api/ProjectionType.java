package dev.partita.model.api;

/** Which attributes of an item an index contains. */
public enum ProjectionType {
  ALL,
  KEYS_ONLY,
  INCLUDE
}
