package dev.partita.engine.controlplane;

import org.jspecify.annotations.Nullable;

/**
 * The progress of a backfill for an index or time to live.
 *
 * @param indexName null if items are marked with the time at which they expire
 * @param itemsDone items whose rows or marks are on their way
 * @param itemsTotal how many there are, counted when the work began or was resumed
 */
public record BackfillProgress(
    String tableName, @Nullable String indexName, long itemsDone, long itemsTotal) {}
