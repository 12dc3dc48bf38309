package dev.partita.migrate.spool;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one append. On disk: the payload's length, a CRC-32C of the frame's offset and
 * payload, and the payload: the time, then each entry's kind, key and image, with their lengths.
 *
 * @param changedAtMillis when the first change was made
 */
record Frame(long changedAtMillis, List<Entry> entries) {
  static final int HEADER_BYTES = 2 * Integer.BYTES;
  static final int PAYLOAD_BYTES_MAX = 32 << 20;

  byte[] encode(long offset) {
    int length = Long.BYTES;
    for (Entry entry : entries) {
      length += 1 + 2 * Integer.BYTES + entry.key().length + entry.image().length;
    }
    if (length > PAYLOAD_BYTES_MAX) {
      throw new IllegalArgumentException("frame too large: " + length);
    }
    ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + length);
    frame.putInt(length).putInt(0).putLong(changedAtMillis);
    for (Entry entry : entries) {
      frame.put(entry.kind().tag).putInt(entry.key().length).put(entry.key());
      frame.putInt(entry.image().length).put(entry.image());
    }
    return frame.putInt(Integer.BYTES, checksum(offset, frame.slice(HEADER_BYTES, length))).array();
  }

  /** Reads the frame at a file's position; null if it is damaged. */
  static @Nullable Frame read(RandomAccessFile file, long offset) throws IOException {
    long left = file.length() - file.getFilePointer() - HEADER_BYTES;
    if (left < 0) {
      return null;
    }
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    file.readFully(header.array());
    int length = header.getInt();
    if (length < Long.BYTES || length > Math.min(left, PAYLOAD_BYTES_MAX)) {
      return null;
    }
    ByteBuffer payload = ByteBuffer.allocate(length);
    file.readFully(payload.array());
    if (header.getInt() != checksum(offset, payload.duplicate())) {
      return null;
    }
    long changedAtMillis = payload.getLong();
    List<Entry> entries = new ArrayList<>();
    while (payload.hasRemaining()) {
      entries.add(new Entry(kind(payload.get()), bytes(payload), bytes(payload)));
    }
    return new Frame(changedAtMillis, entries);
  }

  private static Entry.Kind kind(byte tag) throws IOException {
    for (Entry.Kind kind : Entry.Kind.values()) {
      if (kind.tag == tag) {
        return kind;
      }
    }
    throw new IOException("unknown kind of spool entry: " + tag);
  }

  private static byte[] bytes(ByteBuffer payload) {
    byte[] bytes = new byte[payload.getInt()];
    payload.get(bytes);
    return bytes;
  }

  private static int checksum(long offset, ByteBuffer payload) {
    CRC32C checksum = new CRC32C();
    checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(offset).array());
    checksum.update(payload);
    return (int) checksum.getValue();
  }
}
