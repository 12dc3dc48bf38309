/**
 * What the server keeps when it is killed, when power is lost, when its files are damaged and when
 * its disk is full. Each test runs the server in a separate process, records what it requested and
 * what was acknowledged, and compares the data after the next start. Only {@code DiskReader} opens
 * stores without a server, because there are too many disks to start one for each.
 *
 * <p>Invariant: a history lists every state that an object may have at a moment, and a test accepts
 * no other.
 */
@NullMarked
package dev.partita.conformance.durability;

import org.jspecify.annotations.NullMarked;
