package dev.partita.json;

/** What happens to null values when a tree is read or written. */
public enum Nulls {
  /** They remain in their objects and lists. */
  KEEP,
  /** They are left out of their objects and lists. */
  OMIT
}
