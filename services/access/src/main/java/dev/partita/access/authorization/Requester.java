package dev.partita.access.authorization;

import dev.partita.iam.Principal;
import org.jspecify.annotations.Nullable;

/**
 * A verified caller and the origin of its request.
 *
 * @param sourceIp the address without a port
 * @param secure whether the request came over TLS
 */
public record Requester(
    Principal principal, @Nullable String sourceIp, boolean secure, @Nullable String userAgent) {}
