/** Runs the examples of the manual as a reader would paste them. */
@NullMarked
package dev.partita.conformance.manual;

import org.jspecify.annotations.NullMarked;
