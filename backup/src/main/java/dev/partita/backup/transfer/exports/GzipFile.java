package dev.partita.backup.transfer.exports;

import dev.partita.backup.transfer.OutputBuffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Assembles one gzip member from chunks that are compressed independently, and so in parallel. Not
 * all readers accept files of several members.
 */
final class GzipFile {
  private static final byte[] HEADER = HexFormat.of().parseHex("1f8b08000000000000ff");
  private static final short EMPTY_FINAL_BLOCK = 3;
  private static final int BUFFER_BYTES = 1 << 16;

  private final OutputBuffer content = new OutputBuffer(BUFFER_BYTES);
  private final CRC32 checksum = new CRC32();
  private long textBytes;

  /** Compresses a chunk into blocks that end at a byte boundary. Thread-safe. */
  static OutputBuffer compress(OutputBuffer text) {
    OutputBuffer blocks = new OutputBuffer(Math.min(text.size() / 2, 2 * BUFFER_BYTES));
    byte[] buffer = new byte[BUFFER_BYTES];
    try (Deflater deflater = new Deflater(Deflater.BEST_SPEED, /* nowrap= */ true)) {
      deflater.setInput(text.array(), 0, text.size());
      for (boolean more = text.size() > 0; more; ) {
        int count = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
        blocks.write(buffer, 0, count);
        more = count == buffer.length;
      }
    }
    return blocks;
  }

  /** Begins a new file in the same buffer. */
  void start() {
    content.clear();
    content.write(HEADER, 0, HEADER.length);
    checksum.reset();
    textBytes = 0;
  }

  void append(OutputBuffer text, OutputBuffer compressed) {
    checksum.update(text.array(), 0, text.size());
    textBytes += text.size();
    content.write(compressed.array(), 0, compressed.size());
  }

  int size() {
    return content.size();
  }

  /** The whole file, valid until the next {@link #start}. */
  OutputBuffer finish() {
    byte[] end =
        ByteBuffer.allocate(10)
            .order(ByteOrder.LITTLE_ENDIAN)
            .putShort(EMPTY_FINAL_BLOCK)
            .putInt((int) checksum.getValue())
            .putInt((int) textBytes)
            .array();
    content.write(end, 0, end.length);
    return content;
  }
}
