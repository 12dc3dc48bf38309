/**
 * What a DAX server needs from the process that hosts it. Ports may be called from event loops and
 * must not block.
 */
@NullMarked
package dev.partita.dax.port;

import org.jspecify.annotations.NullMarked;
