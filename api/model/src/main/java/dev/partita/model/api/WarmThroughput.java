package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/** The units per second that a table can serve immediately. */
public record WarmThroughput(
    @Nullable Long readUnitsPerSecond, @Nullable Long writeUnitsPerSecond) {}
