/**
 * The control plane of global tables. The server starts {@link
 * dev.partita.global.control.GlobalTableControl} in each region that has links; the operations on
 * tables call it, on the metadata leader.
 *
 * <p>Each member stores the desired state with its table. A request only replaces that state, by a
 * compare-and-set at the coordinator. Everything else follows from the stored state and can be
 * repeated, so a new leader needs nothing else to continue.
 */
@NullMarked
package dev.partita.global.control;

import org.jspecify.annotations.NullMarked;
