/**
 * How the nodes of a cluster talk: {@link dev.partita.base.Transport} over TCP, with mutual TLS.
 *
 * <p>Called by the composition root, which starts a {@link PeerNetwork} and names the other nodes
 * to it. Knows bytes, never commands or items. To read it begin with {@link PeerNetwork}, then
 * {@code Peer} (one other node), {@code Lane} (one connection to it, made again when it breaks),
 * {@code AskingConnection} and {@code AnsweringConnection} (the two ends).
 *
 * <p>Invariants: an event loop never blocks; a node sends its requests over connections that it has
 * opened itself, and answers over those of others, so neither ever waits for the other; all bytes
 * that are held for a request are charged to bounds until they are gone; every request gets exactly
 * one reply.
 */
@NullMarked
package dev.partita.peer;

import org.jspecify.annotations.NullMarked;
