package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/** The first and last sequence number of a shard; the last is null while the shard is open. */
public record SequenceNumberRange(
    @Nullable String startingSequenceNumber, @Nullable String endingSequenceNumber) {}
