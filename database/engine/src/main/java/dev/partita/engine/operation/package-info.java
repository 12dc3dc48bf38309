/**
 * What requests of all kinds share: the errors that clients get, consumed capacity, the binding of
 * expressions, and the faults that tests set. The requests themselves have packages of their own:
 * {@code read}, {@code write}, {@code statement} and {@code table}.
 *
 * <p>Invariant: nothing here depends on those packages.
 */
@NullMarked
package dev.partita.engine.operation;

import org.jspecify.annotations.NullMarked;
