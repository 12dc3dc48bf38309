package dev.partita.model.partiql;

import org.jspecify.annotations.Nullable;

/**
 * The source of a SELECT.
 *
 * @param index null for the table itself
 */
public record TableSource(String table, @Nullable String index) {}
