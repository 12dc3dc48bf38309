package dev.partita.engine.group;

/**
 * Where whoever asks believes an item to be.
 *
 * @param key the storage key
 */
public record PlacedKey(PartitionId partition, byte[] key) {}
