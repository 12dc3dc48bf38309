/** Tests of the salvage. */
@NullMarked
package dev.partita.engine.salvage;

import org.jspecify.annotations.NullMarked;
