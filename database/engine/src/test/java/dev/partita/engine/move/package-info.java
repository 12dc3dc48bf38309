/** Tests of partition moves over stores in memory. */
@NullMarked
package dev.partita.engine.move;

import org.jspecify.annotations.NullMarked;
