/**
 * Black-box tests. The server runs in a separate process, started with the {@code partita} command,
 * and is reached over HTTP with the AWS SDK, plain HTTP requests and plain sockets.
 *
 * <p>Invariant: tests use no class of Partita except the command and the reference model of the
 * module testing, which uses no class of the product either.
 */
@NullMarked
package dev.partita.conformance;

import org.jspecify.annotations.NullMarked;
