/**
 * The operations. Hits are answered on the caller's thread, which may be an event loop. Everything
 * else blocks, on a virtual thread, until the backend has answered.
 */
@NullMarked
package dev.partita.dax.operation;

import org.jspecify.annotations.NullMarked;
