package dev.partita.storage.format;

/**
 * The 64-bit hashes of partition keys, divided into equal parts for partitions and scan segments.
 */
public final class HashSpace {
  private HashSpace() {}

  /**
   * The lowest hash of part {@code index} of {@code count}, to be compared unsigned. Part 0 starts
   * at 0.
   *
   * @param count 1 to 2^31 - 1
   */
  public static long firstHash(int index, int count) {
    // 2^64 / count, rounded up. For a count of 1 it does not fit a long.
    return index == 0 ? 0 : index * (Long.divideUnsigned(-1L, count) + 1);
  }
}
