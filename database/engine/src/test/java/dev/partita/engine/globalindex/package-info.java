/** Tests of the propagation of changes to global indexes, over stores in memory. */
@NullMarked
package dev.partita.engine.globalindex;

import org.jspecify.annotations.NullMarked;
