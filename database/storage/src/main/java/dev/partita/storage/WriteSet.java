package dev.partita.storage;

import dev.partita.base.Invariant;
import dev.partita.storage.format.KeyRange;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.CRC32C;

/**
 * The changes of one log entry: puts, deletes and range deletes per column family, in order, as
 * bytes. Arguments are copied. Not thread-safe.
 *
 * <p>Kept in encoded form: a header of 12 bytes (format version, three zero bytes, CRC32C of
 * everything from byte 8 on, number of operations), followed by the records. The records are byte
 * for byte those of a RocksDB write batch, so that applying a write set encodes nothing again; a
 * test compares the two. All integers are little-endian; see {@code docs/internals/formats.md}.
 */
public final class WriteSet {
  /** Without {@link ImageReferences}. */
  static final byte FORMAT_VERSION = 1;

  /** Bytes before the first record. */
  public static final int HEADER_BYTES = 12;

  /** The largest encoded write set, in bytes. Logs set smaller limits of their own. */
  public static final int BYTES_MAX = 1 << 30;

  private static final int CHECKSUM_OFFSET = 4;
  private static final int COUNT_OFFSET = 8;
  private static final int VARINT_BYTES_MAX = 5;
  private static final byte KIND_DELETE = 4;
  private static final byte KIND_PUT = 5;
  private static final byte KIND_DELETE_RANGE = 14;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private byte[] buffer;
  private int size = HEADER_BYTES;
  private int operationCount;

  public WriteSet() {
    this(1024);
  }

  /** An empty write set with space for {@code expectedBytes} of records. */
  public WriteSet(int expectedBytes) {
    buffer = new byte[HEADER_BYTES + Math.max(64, expectedBytes)];
  }

  private WriteSet(byte[] encoded, int operationCount) {
    this.buffer = encoded;
    this.size = encoded.length;
    this.operationCount = operationCount;
  }

  /** Sets {@code key} to {@code value}. */
  public void put(ColumnFamily family, byte[] key, byte[] value) {
    ensureRoom((long) key.length + value.length);
    begin(KIND_PUT, family);
    append(key);
    append(value);
  }

  /** Deletes {@code key} if it is present. */
  public void delete(ColumnFamily family, byte[] key) {
    ensureRoom(key.length);
    begin(KIND_DELETE, family);
    append(key);
  }

  /**
   * Deletes every key in the range.
   *
   * @throws IllegalArgumentException unless the range's start is below its end
   */
  public void deleteRange(ColumnFamily family, byte[] startInclusive, byte[] endExclusive) {
    if (Arrays.compareUnsigned(startInclusive, endExclusive) >= 0) {
      throw new IllegalArgumentException("range delete whose start is not below its end");
    }
    ensureRoom((long) startInclusive.length + endExclusive.length);
    begin(KIND_DELETE_RANGE, family);
    append(startInclusive);
    append(endExclusive);
  }

  /** The number of puts, deletes and range deletes. */
  public int operationCount() {
    return operationCount;
  }

  /** The length of {@link #encode()}, in bytes. */
  public int byteSize() {
    return size;
  }

  public boolean isEmpty() {
    return operationCount == 0;
  }

  /** Calls {@code visitor} for each operation, in order. */
  public void forEach(WriteSetVisitor visitor) {
    RecordReader reader = new RecordReader(buffer, size);
    while (reader.hasNext()) {
      int kind = reader.nextByte();
      ColumnFamily family = ColumnFamily.ofId(reader.nextByte());
      byte[] first = reader.nextBytes();
      switch (kind) {
        case KIND_PUT -> visitor.put(family, first, reader.nextBytes());
        case KIND_DELETE -> visitor.delete(family, first);
        case KIND_DELETE_RANGE -> visitor.deleteRange(family, first, reader.nextBytes());
        default -> throw new IllegalStateException("unknown kind of record: " + kind);
      }
    }
  }

  /** Calls {@code visitor} for each range deletion, without copying the other operations. */
  public void forEachDeletedRange(BiConsumer<ColumnFamily, KeyRange> visitor) {
    RecordReader reader = new RecordReader(buffer, size);
    while (reader.hasNext()) {
      int kind = reader.nextByte();
      int family = reader.nextByte();
      if (kind == KIND_DELETE_RANGE) {
        visitor.accept(
            ColumnFamily.ofId(family), KeyRange.of(reader.nextBytes(), reader.nextBytes()));
      } else {
        reader.skipBytes();
        if (kind == KIND_PUT) {
          reader.skipBytes();
        }
      }
    }
  }

  /** Calls {@code visitor} with a copy of each key that is put or deleted alone in a family. */
  public void forEachChangedKey(ColumnFamily family, Consumer<byte[]> visitor) {
    forEachKeyInPlace((changed, isRange, bytes, offset, length) -> {
      if (changed == family && !isRange) {
        visitor.accept(Arrays.copyOfRange(bytes, offset, offset + length));
      }
    });
  }

  /** Receives a key, or the start of a deleted range, within an array that it must not change. */
  public interface KeyVisitor {
    void visit(ColumnFamily family, boolean isRange, byte[] bytes, int offset, int length);
  }

  /** Calls {@code visitor} for each operation, without copying. */
  public void forEachKeyInPlace(KeyVisitor visitor) {
    RecordReader reader = new RecordReader(buffer, size);
    while (reader.hasNext()) {
      int kind = reader.nextByte();
      ColumnFamily family = ColumnFamily.ofId(reader.nextByte());
      int length = reader.nextLength();
      visitor.visit(family, kind == KIND_DELETE_RANGE, buffer, reader.position, length);
      reader.position += length;
      if (kind != KIND_DELETE) {
        reader.skipBytes();
      }
    }
  }

  /** Calls {@code visitor} with a copy of each key that is put in a family. */
  public void forEachPutKey(ColumnFamily family, Consumer<byte[]> visitor) {
    RecordReader reader = new RecordReader(buffer, size);
    while (reader.hasNext()) {
      int kind = reader.nextByte();
      if (reader.nextByte() == family.id() && kind == KIND_PUT) {
        visitor.accept(reader.nextBytes());
      } else {
        reader.skipBytes();
      }
      if (kind != KIND_DELETE) {
        reader.skipBytes();
      }
    }
  }

  /** Removes the puts in a family whose keys match. The other operations keep their order. */
  public void removePuts(ColumnFamily family, Predicate<byte[]> matches) {
    RecordReader reader = new RecordReader(buffer, size);
    size = HEADER_BYTES;
    while (reader.hasNext()) {
      int start = reader.position;
      int kind = reader.nextByte();
      int familyId = reader.nextByte();
      byte[] key = reader.nextBytes();
      if (kind != KIND_DELETE) {
        reader.skipBytes();
      }
      if (kind == KIND_PUT && familyId == family.id() && matches.test(key)) {
        operationCount--;
      } else {
        System.arraycopy(buffer, start, buffer, size, reader.position - start);
        size += reader.position - start;
      }
    }
  }

  /** The form for replicated logs, with version and checksum, as a private copy for the caller. */
  public byte[] encode() {
    byte[] encoded = Arrays.copyOf(buffer, size);
    encoded[0] = FORMAT_VERSION;
    INT.set(encoded, COUNT_OFFSET, operationCount);
    INT.set(encoded, CHECKSUM_OFFSET, digest());
    return encoded;
  }

  /** Like {@link #encode()}, but with each image only once. Needs format 13. */
  public byte[] encodeWithReferences() {
    ImageReferences references = new ImageReferences(encode());
    RecordReader reader = new RecordReader(buffer, size);
    while (reader.hasNext()) {
      int kind = reader.nextByte();
      reader.nextByte();
      reader.skipBytes();
      int length = kind == KIND_DELETE ? 0 : reader.nextLength();
      references.add(reader.position, kind == KIND_PUT ? length : 0);
      reader.position += length;
    }
    return references.shortened();
  }

  /** CRC32C of the number of operations and the records. Equal write sets have equal digests. */
  public int digest() {
    INT.set(buffer, COUNT_OFFSET, operationCount);
    return digest(buffer, size);
  }

  /**
   * Copies the records, without the header, to {@code target} at {@code offset}: {@link
   * #byteSize()} - {@link #HEADER_BYTES} bytes. The store builds its write batch from them.
   */
  public void copyRecords(byte[] target, int offset) {
    System.arraycopy(buffer, HEADER_BYTES, target, offset, size - HEADER_BYTES);
  }

  /**
   * Reads either encoding and checks all of it: version, checksum, lengths, kinds, families, ranges
   * and the number of operations. Keeps no reference to {@code bytes}.
   *
   * @throws IllegalArgumentException if any check fails
   */
  public static WriteSet decode(byte[] bytes) {
    require(bytes.length >= HEADER_BYTES, "write set is shorter than its header");
    byte[] encoded = bytes[0] == ImageReferences.VERSION ? ImageReferences.expand(bytes) : bytes;
    require(encoded[0] == FORMAT_VERSION, "write set of unknown format version " + encoded[0]);
    require((encoded[1] | encoded[2] | encoded[3]) == 0, "write set header is not clean");
    require(
        (int) INT.get(encoded, CHECKSUM_OFFSET) == digest(encoded, encoded.length),
        "write set does not match its checksum");
    return ofBatch(encoded);
  }

  /**
   * Reads a write batch of RocksDB. Its records have the same format; of its header only the number
   * of operations is used. Checks it like {@link #decode}.
   *
   * @throws IllegalArgumentException if any check fails
   */
  public static WriteSet ofBatch(byte[] encoded) {
    require(encoded.length >= HEADER_BYTES, "write set is shorter than its header");
    RecordReader reader = new RecordReader(encoded, encoded.length);
    int operations = 0;
    while (reader.hasNext()) {
      checkRecord(reader);
      operations++;
    }
    require(
        (int) INT.get(encoded, COUNT_OFFSET) == operations,
        "write set does not hold the number of operations that it states");
    return new WriteSet(encoded.clone(), operations);
  }

  private static void checkRecord(RecordReader reader) {
    int kind = reader.nextByte();
    int familyId = reader.nextByte();
    require(
        familyId >= 0 && familyId < ColumnFamily.count(),
        "write set names an unknown column family " + familyId);
    byte[] first = reader.nextBytes();
    switch (kind) {
      case KIND_PUT -> reader.skipBytes();
      case KIND_DELETE -> {}
      case KIND_DELETE_RANGE ->
          require(
              Arrays.compareUnsigned(first, reader.nextBytes()) < 0,
              "write set deletes a range whose start is not below its end");
      default -> throw new IllegalArgumentException("write set holds an unknown kind " + kind);
    }
  }

  private static int digest(byte[] encoded, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(encoded, COUNT_OFFSET, length - COUNT_OFFSET);
    return (int) checksum.getValue();
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }

  /** Makes room for records of about this size at once, which saves growing in steps. */
  public void expect(long bytes) {
    ensureRoom(bytes);
  }

  private void ensureRoom(long payloadBytes) {
    long needed = size + 2 + 2 * VARINT_BYTES_MAX + payloadBytes;
    if (needed <= buffer.length) {
      return;
    }
    Invariant.check(needed <= BYTES_MAX, "write set is too large", "bytes", needed);
    buffer = Arrays.copyOf(buffer, (int) Math.min(BYTES_MAX, Math.max(needed, 2L * buffer.length)));
  }

  private void begin(byte kind, ColumnFamily family) {
    buffer[size++] = kind;
    buffer[size++] = (byte) family.id();
    operationCount++;
  }

  private void append(byte[] bytes) {
    int length = bytes.length;
    while (length >= 0x80) {
      buffer[size++] = (byte) (length | 0x80);
      length >>>= 7;
    }
    buffer[size++] = (byte) length;
    System.arraycopy(bytes, 0, buffer, size, bytes.length);
    size += bytes.length;
  }

  /** Reads records and fails if one reaches beyond the end. */
  private static final class RecordReader {
    private final byte[] bytes;
    private final int end;
    private int position = HEADER_BYTES;

    RecordReader(byte[] bytes, int end) {
      this.bytes = bytes;
      this.end = end;
    }

    boolean hasNext() {
      return position < end;
    }

    int nextByte() {
      require(position < end, "write set ends inside a record");
      return bytes[position++];
    }

    byte[] nextBytes() {
      int length = nextLength();
      int start = position;
      position += length;
      return Arrays.copyOfRange(bytes, start, position);
    }

    void skipBytes() {
      int length = nextLength();
      position += length;
    }

    private int nextLength() {
      long length = 0;
      for (int index = 0; index < VARINT_BYTES_MAX; index++) {
        int next = nextByte();
        length |= (long) (next & 0x7f) << (7 * index);
        if (next >= 0) {
          require(length <= end - position, "write set ends inside a key or value");
          return (int) length;
        }
      }
      throw new IllegalArgumentException("write set holds a length of more than 5 bytes");
    }
  }
}
