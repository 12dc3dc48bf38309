/**
 * Ordered key-value storage: the interface through which the engine reads, the write set of a log
 * entry, and the data directory.
 *
 * <p>Knows bytes, never items. Used by {@code engine} (reads), {@code replication} (writes) and
 * {@code server} (opens stores). Invariants: only the replication log of its group writes to a
 * store, one write set at a time; a read never returns bytes whose checksum does not match; calls
 * block only on the disk. Formats are described in {@code docs/internals/formats.md}.
 */
@NullMarked
package dev.partita.storage;

import org.jspecify.annotations.NullMarked;
