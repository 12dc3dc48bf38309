/** Tests of the formats of change records. */
@NullMarked
package dev.partita.engine.change;

import org.jspecify.annotations.NullMarked;
