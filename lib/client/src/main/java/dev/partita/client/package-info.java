/**
 * A small client of the DynamoDB API, used by the commands of {@code cli} and by the load
 * generator. Start at {@link dev.partita.client.ApiClient}. Bodies are JSON as the API defines it;
 * this package uses no code of the server. The triggers have a client of their own, which reads
 * streams without end, and share the signatures and pauses of this package.
 *
 * <p>Invariants: a request is sent exactly once, so the caller decides whether to repeat it. If the
 * server cannot be reached, the message of the {@link java.io.IOException} names the address and
 * the reason.
 */
@NullMarked
package dev.partita.client;

import org.jspecify.annotations.NullMarked;
