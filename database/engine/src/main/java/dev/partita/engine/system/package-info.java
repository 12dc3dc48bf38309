/** The replicated table that holds the records of Partita itself. */
@NullMarked
package dev.partita.engine.system;

import org.jspecify.annotations.NullMarked;
