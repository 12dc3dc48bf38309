/**
 * How operations read the members of their requests without knowing JSON. The protocol implements
 * these interfaces on the API model.
 *
 * <p>Invariant: when the server starts, an operation must read or refuse each member of a structure
 * through {@link dev.partita.model.member.Slots}, exactly once; a forgotten member prevents the
 * start.
 */
@NullMarked
package dev.partita.model.member;

import org.jspecify.annotations.NullMarked;
