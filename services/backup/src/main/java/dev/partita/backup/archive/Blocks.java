package dev.partita.backup.archive;

import dev.partita.backup.job.PermanentFailure;
import io.airlift.compress.lz4.Lz4Compressor;
import io.airlift.compress.lz4.Lz4Decompressor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The blocks of an archive file: stored length, raw length, CRC32C, then LZ4 data. An empty block
 * ends the file. The checksum also covers the file's key and the block's offset.
 */
@SuppressWarnings("ByteBufferBackingArray") // Every buffer wraps a whole array.
final class Blocks {
  static final int HEADER_BYTES = 3 * Integer.BYTES;

  /** Exceeds a full block plus the largest row. */
  private static final int BYTES_MAX = 4 << 20;

  private Blocks() {}

  /** {@code buffer}, or a larger copy, with room for {@code bytes} more. */
  static ByteBuffer reserve(ByteBuffer buffer, int bytes) {
    return buffer.remaining() >= bytes
        ? buffer
        : ByteBuffer.allocate(buffer.position() * 3 / 2 + bytes).put(buffer.flip());
  }

  /** Appends a block to {@code file}, or to a larger copy, which is returned. */
  static ByteBuffer append(ByteBuffer file, String key, ByteBuffer block) {
    Lz4Compressor compressor = new Lz4Compressor();
    int raw = block.position();
    int room = compressor.maxCompressedLength(raw);
    ByteBuffer out = reserve(file, HEADER_BYTES + room);
    int offset = out.position();
    int start = offset + HEADER_BYTES;
    int stored =
        raw == 0 ? 0 : compressor.compress(block.array(), 0, raw, out.array(), start, room);
    return out.putInt(stored)
        .putInt(raw)
        .putInt(checksum(key, offset, raw, out.slice(start, stored)))
        .position(start + stored);
  }

  /** The length of the data that follows a header. */
  static int storedBytes(String key, ByteBuffer header) throws PermanentFailure {
    if (header.remaining() < HEADER_BYTES) {
      throw ArchiveFiles.corrupt(key, "it is truncated");
    }
    if (Integer.compareUnsigned(header.getInt(0), BYTES_MAX) > 0
        || Integer.compareUnsigned(header.getInt(Integer.BYTES), BYTES_MAX) > 0) {
      throw ArchiveFiles.corrupt(key, "invalid block length");
    }
    return header.getInt(0);
  }

  /** Verifies and decompresses the block at the start of {@code data}. */
  static ByteBuffer open(String key, long offset, ByteBuffer header, byte[] data)
      throws PermanentFailure {
    int stored = storedBytes(key, header);
    int raw = header.getInt(Integer.BYTES);
    if (data.length < stored) {
      throw ArchiveFiles.corrupt(key, "it is truncated");
    }
    if (checksum(key, offset, raw, ByteBuffer.wrap(data, 0, stored))
        != header.getInt(2 * Integer.BYTES)) {
      throw ArchiveFiles.corrupt(key, "checksum mismatch at offset " + offset);
    }
    byte[] block = new byte[raw];
    if (raw > 0) {
      new Lz4Decompressor().decompress(data, 0, stored, block, 0, raw);
    }
    return ByteBuffer.wrap(block);
  }

  private static int checksum(String key, long offset, int raw, ByteBuffer data) {
    CRC32C checksum = new CRC32C();
    checksum.update((key + " " + offset + " " + raw).getBytes(StandardCharsets.UTF_8));
    checksum.update(data);
    return (int) checksum.getValue();
  }
}
