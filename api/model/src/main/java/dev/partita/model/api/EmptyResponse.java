package dev.partita.model.api;

/** The response of an operation without any result: an empty body. */
public record EmptyResponse() implements ApiResponse {}
