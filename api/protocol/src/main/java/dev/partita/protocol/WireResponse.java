package dev.partita.protocol;

/**
 * An encoded response.
 *
 * @param status the HTTP status
 * @param body not compressed; may be empty
 */
public record WireResponse(int status, String contentType, byte[] body) {}
