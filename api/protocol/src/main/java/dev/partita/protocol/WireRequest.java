package dev.partita.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The parts of a POST to {@code /} that the protocol uses.
 *
 * @param target the header X-Amz-Target
 * @param contentType the header Content-Type
 * @param authorization the header Authorization; see {@link Credentials}
 * @param body decompressed, at most 16 MB; must not be changed any more
 */
public record WireRequest(
    @Nullable String target,
    @Nullable String contentType,
    @Nullable String authorization,
    byte[] body) {}
