package dev.partita.storage;

import dev.partita.base.Bytes;

/**
 * The keys between {@code after} and {@code before}, which cannot be read because a file is
 * damaged. The two themselves can be read. Either is empty if the damaged file has no readable key
 * on that side.
 */
public record DamagedRange(ColumnFamily family, Bytes after, Bytes before) {}
