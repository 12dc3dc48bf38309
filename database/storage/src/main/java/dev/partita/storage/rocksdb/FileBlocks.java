package dev.partita.storage.rocksdb;

import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Reads the blocks of a data file and checks their checksums.
 *
 * <p>Each block is followed by its compression type (1 byte) and a checksum over block and type (4
 * bytes), to which a value from the file's number and the block's position is added. Source:
 * RocksDB, table/format.cc and table/format.h, for format versions 6 and 7.
 */
final class FileBlocks implements AutoCloseable {
  /** The length of the trailer of each block. */
  static final int TRAILER_BYTES = 5;

  static final byte PLAIN = 0;
  static final byte LZ4 = 4;

  /**
   * The maximum decoded length. A block ends with the entry that fills it, and no entry is this
   * large.
   */
  static final int BLOCK_BYTES_MAX = 64 << 20;

  private static final int LAST_BYTE_FACTOR = 0x6b9083d9;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final FileChannel channel;
  private final long size;
  private int number;

  FileBlocks(Path path) throws IOException {
    channel = FileChannel.open(path, StandardOpenOption.READ);
    size = channel.size();
  }

  /** The length of the file in bytes. */
  long size() {
    return size;
  }

  /** Sets the file's number, which is part of its checksums. */
  void setNumber(int number) {
    this.number = number;
  }

  /** Reads bytes of the file; null if the file is too short or the disk fails. */
  byte @Nullable [] bytes(long start, int length) {
    if (start < 0 || length < 0 || length > size - start) {
      return null;
    }
    ByteBuffer target = ByteBuffer.allocate(length);
    try {
      while (target.hasRemaining()) {
        if (channel.read(target, start + target.position()) < 0) {
          return null;
        }
      }
      return target.array();
    } catch (IOException unreadable) {
      return null;
    }
  }

  /** The decoded block of {@code length} bytes at {@code start}; null if it is damaged. */
  byte @Nullable [] read(long start, int length) {
    byte[] bytes = length < 0 ? null : bytes(start, length + TRAILER_BYTES);
    if (bytes == null || numberOf(bytes, 0, length, start) != number) {
      return null;
    }
    return bytes[length] == PLAIN ? Arrays.copyOf(bytes, length) : decode(bytes, length);
  }

  private static byte @Nullable [] decode(byte[] bytes, int length) {
    ByteBuffer compressed = ByteBuffer.wrap(bytes, 0, length);
    long decodedBytes = bytes[length] == LZ4 ? Varints.read(compressed) : Varints.NONE;
    if (decodedBytes < 0 || decodedBytes > BLOCK_BYTES_MAX) {
      return null;
    }
    byte[] decoded = new byte[(int) decodedBytes];
    return Lz4.decode(bytes, compressed.position(), length, decoded) ? decoded : null;
  }

  /** The file's number, which is part of its checksums. */
  int number() {
    return number;
  }

  /** The number of the file for which the checksum of a block would match. */
  static int numberOf(byte[] bytes, int offset, int length, long start) {
    int end = offset + length;
    int content = (int) Hashing.xxh3_64().hashBytesToLong(bytes, offset, length);
    int checksum = content ^ (bytes[end] & 0xff) * LAST_BYTE_FACTOR;
    int placed = (int) INT.get(bytes, end + 1) - checksum;
    return placed ^ ((int) start + (int) (start >>> Integer.SIZE));
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
