package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DiskSpace;

/**
 * The options that bound a compaction of level 0. Its files span all keys, so RocksDB rewrites them
 * with the whole base level at once, and deletes the inputs only at the end. As the disk fills, the
 * files get smaller and fewer, and RocksDB starts a smaller base level above the present one.
 *
 * @param bufferBytes how much one column family may write before it is flushed
 * @param slowdownFiles the number of files in level 0 from which writes are delayed
 * @param stopFiles the number from which they wait
 * @param itemsFactor multiplies the files of level 0 and the base level for items
 */
record LevelShape(
    long bufferBytes, long baseLevelBytes, int slowdownFiles, int stopFiles, int itemsFactor) {
  static final int LEVEL_0_FILES = 4;

  /** Saves a third of the bytes that compactions of items write. Change records would not gain. */
  static final int ITEMS_FACTOR_MAX = 2;

  /** RocksDB's defaults. */
  private static final int SLOWDOWN_FILES_MAX = 20;

  private static final int STOP_FILES_MAX = 36;

  /** The shape on a disk with plenty of space. */
  static LevelShape largest(long bufferBytes, long baseLevelBytes) {
    return new LevelShape(
        bufferBytes, baseLevelBytes, SLOWDOWN_FILES_MAX, STOP_FILES_MAX, ITEMS_FACTOR_MAX);
  }

  /** The number of files in level 0 that starts a compaction. */
  int level0Files(ColumnFamily family) {
    return LEVEL_0_FILES * factor(family);
  }

  long baseLevelBytes(ColumnFamily family) {
    return baseLevelBytes * factor(family);
  }

  private int factor(ColumnFamily family) {
    return family == ColumnFamily.ITEMS ? itemsFactor : 1;
  }

  /** The space that one compaction may take now, rounded down to a power of two. */
  static long roomBytes(DiskSpace disk) {
    long halfReserve = disk.watermarkBytes() / 2;
    long spare = disk.freeBytes().orElse(Long.MAX_VALUE) - halfReserve;
    return Long.highestOneBit(Math.max(halfReserve, spare / 2));
  }

  /**
   * This shape, reduced so that a compaction fits in {@code roomBytes}.
   *
   * @param isFull if so, only deletions are written. They add little, and must not wait for a
   *     compaction that may need them in order to fit
   */
  LevelShape within(long roomBytes, boolean isFull) {
    // The base level can still hold the output of the previous compaction.
    long level0Bytes = roomBytes / 2;
    long buffer = Math.min(bufferBytes, level0Bytes / (2 * LEVEL_0_FILES));
    int stop = isFull ? stopFiles : (int) Math.min(stopFiles, level0Bytes / buffer);
    boolean isAmple =
        level0Bytes >= stopFiles * bufferBytes && level0Bytes / 4 >= itemsFactor * baseLevelBytes;
    return new LevelShape(
        buffer,
        Math.min(baseLevelBytes, level0Bytes / 4),
        Math.min(slowdownFiles, stop * 3 / 4),
        stop,
        isAmple ? itemsFactor : 1);
  }
}
