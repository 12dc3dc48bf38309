/** Checks of the whole code base. Every build runs them. */
@NullMarked
package dev.partita.tidy;

import org.jspecify.annotations.NullMarked;
