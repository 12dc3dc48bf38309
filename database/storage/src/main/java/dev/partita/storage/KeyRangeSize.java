package dev.partita.storage;

/**
 * An estimate of how much a key range contains. Data in files is counted by block, data in write
 * buffers by sampling. The number of keys in files is estimated from their average size.
 */
public record KeyRangeSize(long bytes, long keys) {}
