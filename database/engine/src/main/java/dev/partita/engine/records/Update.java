package dev.partita.engine.records;

import org.jspecify.annotations.Nullable;

/**
 * The attempt of an update that took effect. Side effects of the update must be based on this.
 *
 * @param before null if there was no record
 * @param after null if there is no record
 * @param changed whether this update wrote or deleted the record
 */
public record Update<T>(@Nullable T before, @Nullable T after, boolean changed) {}
