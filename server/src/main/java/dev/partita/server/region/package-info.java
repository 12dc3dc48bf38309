/**
 * Several regions: their settings and directories, how a request selects one, and the links between
 * them. Called by {@link dev.partita.server.Node}.
 *
 * <p>A region is a whole database. Only configured regions are separate: a request for any other
 * region, or for none, goes to the home region.
 */
@NullMarked
package dev.partita.server.region;

import org.jspecify.annotations.NullMarked;
