package dev.partita.storage.rocksdb;

import org.jspecify.annotations.Nullable;

/**
 * Decodes LZ4 blocks. A block does not contain its own length: it ends when the expected number of
 * bytes has been decoded.
 *
 * <p>A block consists of sequences: a token with two lengths, literals, then the distance and
 * length of a copy, which the last sequence lacks. Source: "LZ4 Block Format Description", lz4.org.
 */
final class Lz4 {
  /** The input ends inside the block. */
  static final int CUT_SHORT = -1;

  /** The input is not a block of this decoded length. */
  static final int INVALID = -2;

  private static final int LENGTH_GOES_ON = 15;
  private static final int MATCH_BYTES_MIN = 4;

  private final byte[] source;
  private final int end;
  private int position;

  private Lz4(byte[] source, int start, int end) {
    this.source = source;
    this.position = start;
    this.end = end;
  }

  /**
   * The length of the compressed block at {@code start} that decodes to {@code decodedBytes}.
   * Decodes nothing.
   *
   * @return {@link #CUT_SHORT} if it does not end before {@code end}, {@link #INVALID} if it is not
   *     a block
   */
  static int length(byte[] source, int start, int end, int decodedBytes) {
    Lz4 block = new Lz4(source, start, end);
    int result = block.run(null, decodedBytes);
    return result < 0 ? result : block.position - start;
  }

  /** Decodes a block; false if it does not decode to exactly {@code target.length} bytes. */
  static boolean decode(byte[] source, int start, int end, byte[] target) {
    Lz4 block = new Lz4(source, start, end);
    return block.run(target, target.length) == 0 && block.position == end;
  }

  /** Returns zero on success. Writes nothing if {@code target} is null. */
  private int run(byte @Nullable [] target, int decodedBytes) {
    int written = 0;
    while (true) {
      if (position >= end) {
        return CUT_SHORT;
      }
      int token = source[position++] & 0xff;
      int literals = length(token >>> 4);
      if (literals < 0) {
        return literals;
      }
      if (literals > decodedBytes - written) {
        return INVALID;
      }
      if (literals > end - position) {
        return CUT_SHORT;
      }
      if (target != null) {
        System.arraycopy(source, position, target, written, literals);
      }
      position += literals;
      written += literals;
      if (written == decodedBytes) {
        return 0;
      }
      if (end - position < 2) {
        return CUT_SHORT;
      }
      int distance = (source[position] & 0xff) | ((source[position + 1] & 0xff) << 8);
      position += 2;
      int match = length(token & 0xf);
      if (match < 0) {
        return match;
      }
      match += MATCH_BYTES_MIN;
      if (distance == 0 || distance > written || match > decodedBytes - written) {
        return INVALID;
      }
      if (target != null) {
        copy(target, written, distance, match);
      }
      written += match;
    }
  }

  private int length(int first) {
    int length = first;
    if (first == LENGTH_GOES_ON) {
      int next;
      do {
        if (position >= end) {
          return CUT_SHORT;
        }
        next = source[position++] & 0xff;
        length += next;
        if (length < 0) {
          return INVALID;
        }
      } while (next == 0xff);
    }
    return length;
  }

  /** Byte by byte, because source and target may overlap: then the copied bytes repeat. */
  private static void copy(byte[] target, int start, int distance, int length) {
    if (distance >= length) {
      System.arraycopy(target, start - distance, target, start, length);
    } else {
      for (int index = start; index < start + length; index++) {
        target[index] = target[index - distance];
      }
    }
  }
}
