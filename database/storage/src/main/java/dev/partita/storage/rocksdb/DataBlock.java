package dev.partita.storage.rocksdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a block of a data file, one after another.
 *
 * <p>An entry consists of the number of bytes that its key shares with the key before, the number
 * of its other key bytes, the length of its value, the other key bytes, and the value. After the
 * entries come the offsets of the entries that share nothing (4 bytes each), and their number (4
 * bytes). Source: RocksDB, table/block_based/block_builder.cc.
 */
final class DataBlock {
  static final int DELETE = 0;
  static final int PUT = 1;

  /** A flag in the number of offsets: the keys are evenly spread. Not needed for reading. */
  private static final int EVEN_KEYS = 1 << 29;

  private static final int KEY_TRAILER_BYTES = Long.BYTES;
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private final ByteBuffer entries;
  private byte[] key = {};
  private int valueStart;

  private DataBlock(ByteBuffer entries) {
    this.entries = entries;
  }

  /** Starts before the first entry of {@code content}; null if this is not a block of entries. */
  static @Nullable DataBlock of(byte[] content) {
    int end = entriesEnd(content);
    if (end < 0) {
      return null;
    }
    DataBlock checked = new DataBlock(ByteBuffer.wrap(content, 0, end));
    while (checked.entries.hasRemaining()) {
      if (!checked.next()) {
        return null;
      }
    }
    return new DataBlock(ByteBuffer.wrap(content, 0, end));
  }

  /** Where the entries of a block end; negative if this is not the end of a block. */
  static int entriesEnd(byte[] content) {
    int places = content.length - Integer.BYTES;
    if (places < 0) {
      return -1;
    }
    int stored = ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).getInt(places);
    int count = stored & ~EVEN_KEYS;
    return count <= 0 || count > places / Integer.BYTES ? -1 : places - count * Integer.BYTES;
  }

  /** Moves to the next entry; false if there is none. */
  boolean next() {
    long shared = Varints.read(entries);
    long rest = Varints.read(entries);
    long valueLength = Varints.read(entries);
    int remaining = entries.remaining();
    if (shared < 0
        || shared > key.length
        || rest < 0
        || rest > remaining
        || valueLength < 0
        || valueLength > remaining - rest) {
      return false;
    }
    byte[] next = Arrays.copyOf(key, (int) (shared + rest));
    entries.get(next, (int) shared, (int) rest);
    key = next;
    valueStart = entries.position();
    entries.position(valueStart + (int) valueLength);
    return true;
  }

  /** Whether the next entry is data, not information about the file itself. */
  boolean holdsData() {
    DataBlock first = new DataBlock(entries.duplicate());
    return first.next()
        && first.key.length >= KEY_TRAILER_BYTES
        && (first.kind() == DELETE || first.kind() == PUT);
  }

  /** The key as written. Do not change it. */
  byte[] writtenKey() {
    return key;
  }

  /** The key of a data entry, as a private copy. */
  byte[] key() {
    return Arrays.copyOf(key, key.length - KEY_TRAILER_BYTES);
  }

  /** {@link #PUT} or {@link #DELETE}, for a data entry. */
  int kind() {
    return key[key.length - KEY_TRAILER_BYTES];
  }

  /** The sequence number of a data entry; 0 if there can be no older value anywhere. */
  long sequence() {
    return (long) LONG.get(key, key.length - KEY_TRAILER_BYTES) >>> Byte.SIZE;
  }

  /** The value of the entry, as a private copy. */
  byte[] value() {
    byte[] value = new byte[entries.position() - valueStart];
    entries.get(valueStart, value);
    return value;
  }
}
