package dev.partita.model.api;

/**
 * A limit that a request exceeded.
 *
 * @param reason for example {@code TableWriteKeyRangeThroughputExceeded}
 * @param resource ARN of the table or index
 */
public record ThrottlingReason(String reason, String resource) {}
