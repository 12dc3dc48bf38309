package dev.partita.model;

/** The ten types of attribute values. The constants have the names that the API uses. */
public enum AttributeType {
  S,
  N,
  B,
  BOOL,
  NULL,
  L,
  M,
  SS,
  NS,
  BS
}
