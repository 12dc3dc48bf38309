package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/** The maximum request units per second of an on-demand table; -1 removes the limit. */
public record OnDemandThroughput(
    @Nullable Long maxReadRequestUnits, @Nullable Long maxWriteRequestUnits) {}
