package dev.partita.model.api;

/** An attribute by which searches of a vector index are restricted. */
public record SearchSchemaElement(String attributeName, Type type) {

  /** How searches use the attribute. */
  public enum Type {
    /** Every search names one value of it. */
    HASH,
    /** A search may filter by it. */
    INLINE_FILTER
  }
}
