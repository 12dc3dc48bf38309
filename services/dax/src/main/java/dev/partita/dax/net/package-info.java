/** Connections: framing, discovery, TLS, and the limits on memory and slow clients. */
@NullMarked
package dev.partita.dax.net;

import org.jspecify.annotations.NullMarked;
