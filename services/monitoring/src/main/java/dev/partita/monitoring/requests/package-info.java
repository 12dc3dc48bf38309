/**
 * Counts the requests of a running node. {@code server.Node} puts {@link
 * dev.partita.monitoring.requests.RequestCounter} between protocol and engine; the admin endpoint
 * reads the counts.
 *
 * <p>Invariant: counting never blocks and never changes a response.
 */
@NullMarked
package dev.partita.monitoring.requests;

import org.jspecify.annotations.NullMarked;
