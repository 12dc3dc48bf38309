package dev.partita.storage.rocksdb;

/**
 * The position of a block in a data file.
 *
 * @param length without the trailer that follows each block
 */
record BlockPlace(long start, int length) {
  /** The start of the next block, if it follows directly. */
  long end() {
    return start + length + FileBlocks.TRAILER_BYTES;
  }
}
