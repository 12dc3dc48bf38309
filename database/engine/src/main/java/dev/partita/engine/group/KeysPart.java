package dev.partita.engine.group;

import java.util.List;

/**
 * The keys of consecutive items of a partition, and how far its global indexes have followed it.
 *
 * @param itemBytes the sizes of the items by AWS's rules
 * @param lastSequence no change of these items that was read has a greater sequence
 * @param unindexedAfter no change up to this sequence waits for the global indexes
 */
public record KeysPart(List<byte[]> keys, long itemBytes, long lastSequence, long unindexedAfter) {}
