package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/**
 * An element of UpdateTable's VectorIndexUpdates.
 *
 * @param delete the name of the index to delete
 */
public record VectorIndexUpdate(
    @Nullable VectorIndexSpecification create, @Nullable String delete) {}
