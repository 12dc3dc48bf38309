package dev.partita.model.api;

import org.jspecify.annotations.Nullable;

/** The encryption at rest in a request. */
public record SseSpecification(
    @Nullable Boolean enabled, @Nullable SseType sseType, @Nullable String kmsMasterKeyId) {}
