package dev.partita.model.api;

/** Who made a change. For time to live: {@code dynamodb.amazonaws.com} and {@code Service}. */
public record StreamUserIdentity(String principalId, String type) {}
