package dev.partita.storage.rocksdb;

import java.nio.ByteBuffer;

/** Reads RocksDB's integers of variable length: seven bits per byte, the lowest first. */
final class Varints {
  /** Returned if there is no valid number. */
  static final long NONE = -1;

  private Varints() {}

  /** Reads a number below 2^63; {@link #NONE} if there is none. */
  static long read(ByteBuffer source) {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE - 1 && source.hasRemaining(); shift += 7) {
      byte next = source.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    return NONE;
  }

  /** Reads a number that may be negative: the lowest bit is its sign. */
  static long readSigned(ByteBuffer source) {
    long value = read(source);
    return value >>> 1 ^ -(value & 1);
  }
}
