package dev.partita.replication.ratis.integrity;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.jspecify.annotations.Nullable;

/**
 * Parses the framing of a log segment: a header, then records of varint length, body and CRC32C,
 * then preallocated zeros.
 */
final class SegmentRecords {
  private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);
  private static final int SECTOR_BYTES = 512;
  private static final int LENGTH_BYTES_MAX = 5;

  private final byte[] file;
  private int position;

  SegmentRecords(byte[] file) {
    this.file = file;
    this.position = matchingHeaderBytes() == HEADER.length ? HEADER.length : 0;
  }

  /** A segment with one record. */
  static byte[] encode(LogEntryProto entry) throws IOException {
    ByteArrayOutputStream record = new ByteArrayOutputStream();
    entry.writeDelimitedTo(record);
    byte[] bytes = record.toByteArray();
    return ByteBuffer.allocate(HEADER.length + bytes.length + Integer.BYTES)
        .put(HEADER)
        .put(bytes)
        .putInt(checksum(bytes, 0, bytes.length))
        .array();
  }

  static int checksum(byte[] bytes, int offset, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, offset, length);
    return (int) checksum.getValue();
  }

  /** The body of the next record; null if no valid record follows. */
  @Nullable ByteBuffer next() {
    if (position == 0 || !isValid()) {
      return null;
    }
    int body = position + 1;
    while (file[body - 1] < 0) {
      body++;
    }
    position = (int) recordEnd();
    return ByteBuffer.wrap(file, body, position - Integer.BYTES - body);
  }

  /** The end of the last valid record. */
  int position() {
    return position;
  }

  /**
   * After the last valid record: whether the rest is neither padding nor an interrupted write. An
   * interrupted write leaves sectors of zeros in a record, or ends early.
   */
  boolean isRestDamaged() {
    if (position == 0) {
      return !isZero(matchingHeaderBytes(), file.length);
    }
    if (isZero(position, file.length)) {
      return false;
    }
    long end = recordEnd();
    boolean looksTorn =
        end > file.length || hasZeroSector((int) end) || isZero((int) end - 1, file.length);
    return !looksTorn || hasFlippedLength();
  }

  private int matchingHeaderBytes() {
    int mismatch = Arrays.mismatch(HEADER, file);
    return mismatch < 0 ? HEADER.length : mismatch;
  }

  /** A wrong length can extend a complete record into the padding, where it looks torn. */
  private boolean hasFlippedLength() {
    boolean found = false;
    for (int at = position; at < Math.min(file.length, position + LENGTH_BYTES_MAX); at++) {
      byte original = file[at];
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        file[at] = (byte) (original ^ (1 << bit));
        found |= isValid();
      }
      file[at] = original;
    }
    return found;
  }

  /** Where the current record claims to end, possibly beyond the file. */
  private long recordEnd() {
    long length = 0;
    for (int index = 0; index < LENGTH_BYTES_MAX && position + index < file.length; index++) {
      byte next = file[position + index];
      length |= (long) (next & 0x7f) << (7 * index);
      if (next >= 0) {
        return length + position + index + 1 + Integer.BYTES;
      }
    }
    return Long.MAX_VALUE;
  }

  private boolean isValid() {
    long bodyEnd = recordEnd() - Integer.BYTES;
    return bodyEnd <= file.length - Integer.BYTES
        && checksum(file, position, (int) bodyEnd - position)
            == ByteBuffer.wrap(file).getInt((int) bodyEnd);
  }

  private boolean hasZeroSector(int limit) {
    for (int start = position; start < limit; ) {
      int end = Math.min(file.length, (start / SECTOR_BYTES + 1) * SECTOR_BYTES);
      if (isZero(start, end)) {
        return true;
      }
      start = end;
    }
    return false;
  }

  private boolean isZero(int from, int to) {
    for (int index = from; index < to; index++) {
      if (file[index] != 0) {
        return false;
      }
    }
    return true;
  }
}
