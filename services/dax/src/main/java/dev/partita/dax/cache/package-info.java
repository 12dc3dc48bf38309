/** The item cache, the query cache, and the attribute lists that cached replies refer to. */
@NullMarked
package dev.partita.dax.cache;

import org.jspecify.annotations.NullMarked;
