/**
 * The HTTP/1.1 server, based on Netty.
 *
 * <p>{@code server} starts it with a {@link RequestHandler} and the {@link ErrorPages}. This
 * package knows neither JSON nor the API nor the engine.
 *
 * <p>Invariants: an event loop never blocks; only its event loop accesses a connection's state;
 * responses leave a connection in the order of its requests; all bytes of request bodies and of
 * waiting responses are charged to one limited budget until they are released.
 */
@NullMarked
package dev.partita.http;

import org.jspecify.annotations.NullMarked;
