package dev.partita.itemfile;

import io.airlift.compress.zstd.ZstdInputStream;
import io.airlift.compress.zstd.ZstdOutputStream;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * Checks the frame and block headers of a zstd stream (RFC 8878) and drops skippable frames. The
 * decompressor would allocate whatever window a header declares, and rejects skippable frames.
 */
final class ZstdFrames extends BlockInput {
  static final int MAGIC = 0xFD2FB528;

  static final int SKIPPABLE_MAGIC = 0x184D2A50;
  private static final long WINDOW_BYTES_MAX = 8 << 20;
  private static final int BLOCK_BYTES_MAX = 128 << 10;
  private static final int HEADER_BYTES_MAX = 18;
  private static final int RUN_LENGTH_BLOCK = 1;

  private final BufferedInputStream in;
  private boolean inFrame;
  private int checksumBytes;

  /** The number of bytes up to the next unchecked header. */
  private int checked;

  private ZstdFrames(BufferedInputStream in) {
    this.in = in;
  }

  static InputStream decompress(BufferedInputStream in) {
    return new ZstdInputStream(new ZstdFrames(in));
  }

  @Override
  int readBlock(byte[] target, int offset, int length) throws IOException {
    while (checked == 0) {
      in.mark(HEADER_BYTES_MAX);
      if (inFrame) {
        checkBlock();
      } else if (in.read() < 0) {
        return -1;
      } else {
        in.reset();
        checkFrame();
      }
    }
    int count = in.read(target, offset, Math.min(length, checked));
    if (count < 0) {
      throw new EOFException();
    }
    checked -= count;
    return count;
  }

  private void checkFrame() throws IOException {
    int magic = (int) littleEndian(4);
    if (Compression.isSkippableFrame(magic)) {
      in.skipNBytes(littleEndian(4));
      return;
    }
    if (magic != MAGIC) {
      throw new IOException("Not in zstd format");
    }
    int descriptor = (int) littleEndian(1);
    if ((descriptor & 3) != 0) {
      throw new IOException("dictionaries are not supported");
    }
    boolean singleSegment = (descriptor & 0x20) != 0;
    int sizeBytes = descriptor < 0x40 && !singleSegment ? 0 : 1 << (descriptor >> 6);
    long window;
    if (singleSegment) {
      window = littleEndian(sizeBytes);
    } else {
      int code = (int) littleEndian(1);
      window = (8L + (code & 7)) << (7 + (code >> 3));
    }
    if (Long.compareUnsigned(window, WINDOW_BYTES_MAX) > 0) {
      throw new IOException("the window exceeds 8 MiB; compress without --long and --ultra");
    }
    checksumBytes = (descriptor & 4) == 0 ? 0 : 4;
    checked = (singleSegment ? 5 : 6) + sizeBytes;
    inFrame = true;
    in.reset();
  }

  private void checkBlock() throws IOException {
    int header = (int) littleEndian(3);
    int size = header >> 3;
    if (size > BLOCK_BYTES_MAX) {
      throw new IOException("a block exceeds 128 KiB");
    }
    inFrame = (header & 1) == 0;
    checked =
        3 + (((header >> 1) & 3) == RUN_LENGTH_BLOCK ? 1 : size) + (inFrame ? 0 : checksumBytes);
    in.reset();
  }

  private long littleEndian(int bytes) throws IOException {
    long value = 0;
    for (int index = 0; index < bytes; index++) {
      long next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      value |= next << (8 * index);
    }
    return value;
  }

  static OutputStream compress(OutputStream target) throws IOException {
    return new ZstdOutputStream(target);
  }
}
