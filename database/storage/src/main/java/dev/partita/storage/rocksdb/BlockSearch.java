package dev.partita.storage.rocksdb;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Finds the blocks of a data file without its index. The end of a block can be recognised from its
 * content, and a matching checksum behind it confirms the block.
 */
final class BlockSearch {
  private static final int NONE = -1;

  /** How much of the file to read at once; enough for most blocks. */
  private static final int BYTES_MIN = 128 << 10;

  /** Larger blocks are not found. Such a block contains a single entry, larger than any item. */
  private static final int BYTES_MAX = 1 << 20;

  private final FileBlocks file;
  private final long end;

  /** A part of the file, starting at {@link #windowStart}. */
  private byte[] window = {};

  private long windowStart;

  /** Searches the file up to {@code end}. */
  BlockSearch(FileBlocks file, long end) {
    this.file = file;
    this.end = end;
  }

  /** The first block that starts at {@code from} or later; null if there is none. */
  @Nullable BlockPlace next(long from) {
    for (long start = from; start < end; start++) {
      int length = length(start, true);
      if (length != NONE) {
        return new BlockPlace(start, length);
      }
    }
    return null;
  }

  /**
   * Derives the file's number from the checksum of the first block, unless the known one matches.
   */
  void findNumber() {
    int length = length(0, true) == NONE ? length(0, false) : NONE;
    if (length != NONE) {
      file.setNumber(FileBlocks.numberOf(window, 0, length, 0));
    }
  }

  private int length(long start, boolean checked) {
    int bytes = BYTES_MIN;
    while (load(start, bytes)) {
      int offset = (int) (start - windowStart);
      int compressed = compressedLength(offset);
      if (isBlock(offset, compressed, FileBlocks.LZ4, checked)) {
        return compressed;
      }
      int plain = plainLength(offset);
      if (isBlock(offset, plain, FileBlocks.PLAIN, checked)) {
        return plain;
      }
      boolean cutShort = compressed == Lz4.CUT_SHORT || plain == Lz4.CUT_SHORT;
      if (!cutShort || bytes == BYTES_MAX || bytes >= end - start) {
        return NONE;
      }
      bytes = Math.min(BYTES_MAX, 2 * bytes);
    }
    return NONE;
  }

  /** Loads {@code bytes} of the file, or fewer at its end. Returns false if they cannot be read. */
  private boolean load(long start, int bytes) {
    long wantedEnd = Math.min(end, start + bytes);
    if (start < windowStart || wantedEnd > windowStart + window.length) {
      byte[] next = file.bytes(start, (int) Math.min(end - start, 2L * bytes));
      if (next == null) {
        return false;
      }
      window = next;
      windowStart = start;
    }
    return true;
  }

  private boolean isBlock(int offset, int length, byte compression, boolean checked) {
    return length >= 0
        && length <= window.length - offset - FileBlocks.TRAILER_BYTES
        && window[offset + length] == compression
        && (!checked
            || FileBlocks.numberOf(window, offset, length, windowStart + offset) == file.number());
  }

  /** The result of {@link Lz4#length} for a block that begins with its decoded length. */
  private int compressedLength(int offset) {
    ByteBuffer source = ByteBuffer.wrap(window).position(offset);
    long decodedBytes = Varints.read(source);
    if (decodedBytes <= 0 || decodedBytes > FileBlocks.BLOCK_BYTES_MAX) {
      return Lz4.INVALID;
    }
    int length = Lz4.length(window, source.position(), window.length, (int) decodedBytes);
    return length < 0 ? length : source.position() - offset + length;
  }

  /**
   * The length of an uncompressed block: entries, then ascending offsets from 0, then their number.
   */
  private int plainLength(int offset) {
    ByteBuffer source = ByteBuffer.wrap(window).order(ByteOrder.LITTLE_ENDIAN).position(offset);
    int keyBytes = 0;
    while (true) {
      source.mark();
      long shared = Varints.read(source);
      long rest = Varints.read(source);
      long valueBytes = Varints.read(source);
      if (shared == 0 && rest == 0) {
        source.reset();
        return placesEnd(source, offset);
      }
      if (shared > keyBytes || shared + rest < Long.BYTES || rest > BYTES_MAX) {
        return Lz4.INVALID;
      }
      if (valueBytes < 0 || rest + valueBytes > source.remaining()) {
        return Lz4.CUT_SHORT;
      }
      keyBytes = (int) (shared + rest);
      source.position(source.position() + (int) (rest + valueBytes));
    }
  }

  private int placesEnd(ByteBuffer source, int offset) {
    int entriesEnd = source.position() - offset;
    for (int count = 0; source.remaining() >= Integer.BYTES; count++) {
      int next = source.getInt();
      if (count > 0 && next == count) {
        return source.position() - offset;
      }
      if (next < 0 || next > entriesEnd) {
        return Lz4.INVALID;
      }
    }
    return Lz4.CUT_SHORT;
  }
}
