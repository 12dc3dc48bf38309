/**
 * DynamoDB's JSON 1.0 protocol. {@code server} passes headers and body of a request to {@link
 * dev.partita.protocol.JsonProtocol}, which calls the {@link dev.partita.model.api.Database} with a
 * typed request and returns the response, to be encoded on the thread that sends it. Knows neither
 * sockets nor tables.
 *
 * <p>Subpackages: {@code shape} (the API model), {@code json} (reading), {@code validation} (checks
 * of a request), {@code binding} (typed requests), {@code encoding} (responses).
 *
 * <p>Invariant: every request gets exactly one response.
 */
@NullMarked
package dev.partita.protocol;

import org.jspecify.annotations.NullMarked;
