package dev.partita.storage;

/**
 * Statistics of one store since it was opened.
 *
 * @param writes write sets applied
 * @param fsyncs writes that were forced to disk before they were acknowledged
 * @param walBytes bytes written to the write-ahead log
 * @param blockCacheBytes bytes in the block cache, which all stores of a node share
 * @param blockCacheBytesMax capacity of the block cache
 * @param writeBufferBytes bytes in this store's write buffers
 * @param liveDataBytes estimated bytes of live data in files
 * @param stall whether writes are slowed down by background work
 * @param damagedFiles data files that could not be read completely
 * @param background the work of flushes and compactions
 */
public record StoreStatistics(
    long writes,
    long fsyncs,
    long walBytes,
    long blockCacheBytes,
    long blockCacheBytesMax,
    long writeBufferBytes,
    long liveDataBytes,
    Stall stall,
    int damagedFiles,
    Background background) {

  /** Statistics without background work. */
  public StoreStatistics(
      long writes,
      long fsyncs,
      long walBytes,
      long blockCacheBytes,
      long blockCacheBytesMax,
      long writeBufferBytes,
      long liveDataBytes,
      Stall stall,
      int damagedFiles) {
    this(
        writes,
        fsyncs,
        walBytes,
        blockCacheBytes,
        blockCacheBytesMax,
        writeBufferBytes,
        liveDataBytes,
        stall,
        damagedFiles,
        new Background(0, 0, 0, 0));
  }

  /**
   * The work of flushes and compactions.
   *
   * @param flushBytes of the data files that flushes wrote
   * @param compactionBytes of the data files that compactions wrote
   * @param pendingCompactionBytes estimated bytes that compactions still have to rewrite
   * @param stallMicros how long writes have waited for flushes and compactions
   */
  public record Background(
      long flushBytes, long compactionBytes, long pendingCompactionBytes, long stallMicros) {}

  /** How background work slows down writes. */
  public enum Stall {
    NONE,
    /** Writes are delayed: flush or compaction is behind. */
    DELAYED,
    /** Writes wait until flush or compaction has caught up. */
    STOPPED
  }
}
