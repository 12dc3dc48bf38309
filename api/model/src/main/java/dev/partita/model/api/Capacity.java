package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/**
 * Capacity units of a table or an index. Only transactions and PartiQL include the read and write
 * parts.
 */
public record Capacity(
    double capacityUnits, @Nullable Double readCapacityUnits, @Nullable Double writeCapacityUnits) {

  /** Capacity without the read and write parts. */
  public Capacity(double capacityUnits) {
    this(capacityUnits, null, null);
  }
}
