/**
 * The authority of a cluster, which makes the certificates of its nodes.
 *
 * <p>Called by the command {@code partita cert}, never by a node that runs: only this package uses
 * Bouncy Castle.
 */
@NullMarked
package dev.partita.peer.authority;

import org.jspecify.annotations.NullMarked;
