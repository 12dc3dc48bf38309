/**
 * DynamoDB's API as Java types: requests, responses and errors. Protocols create requests, the
 * engine responds to them. Operations that are not about items have no types here: they are {@link
 * dev.partita.model.api.Operation}s, which bring their own.
 *
 * <p>A member of a request is null if the client left it out. Enum constants have the names that
 * the API uses.
 *
 * <p>Source: the API model {@code software.amazon.api.models:dynamodb}.
 */
@NullMarked
package dev.partita.model.api;

import org.jspecify.annotations.NullMarked;
