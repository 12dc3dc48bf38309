package dev.partita.itemfile;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** How a file is compressed. The names are those of the API. */
public enum Compression {
  NONE,
  GZIP,
  ZSTD;

  /**
   * The content of {@code source}. Reading it throws {@link MalformedFileException} for corrupt
   * data; failures of the source pass through.
   */
  public InputStream decompress(InputStream source) {
    return this == NONE ? source : new DecompressedInput(source, this);
  }

  /** A stream that compresses into {@code target}. Closing it ends the data and closes that. */
  public OutputStream compress(OutputStream target) throws IOException {
    return switch (this) {
      case NONE -> target;
      case GZIP -> new GZIPOutputStream(target, 1 << 16);
      case ZSTD -> ZstdFrames.compress(target);
    };
  }

  /** Like {@link #decompress}, with the compression that the first bytes indicate. */
  public static InputStream detectAndDecompress(InputStream source) throws IOException {
    PushbackInputStream in = new PushbackInputStream(source, Integer.BYTES);
    byte[] start = in.readNBytes(Integer.BYTES);
    in.unread(start);
    return detect(start).decompress(in);
  }

  static Compression detect(byte[] start) {
    int magic =
        ByteBuffer.wrap(Arrays.copyOf(start, Integer.BYTES))
            .order(ByteOrder.LITTLE_ENDIAN)
            .getInt();
    if ((magic & 0xFFFF) == GZIPInputStream.GZIP_MAGIC) {
      return GZIP;
    }
    return magic == ZstdFrames.MAGIC || isSkippableFrame(magic) ? ZSTD : NONE;
  }

  /** Not in {@link ZstdFrames}, so that detection does not load the zstd library. */
  static boolean isSkippableFrame(int magic) {
    return (magic & ~0xF) == ZstdFrames.SKIPPABLE_MAGIC;
  }
}
