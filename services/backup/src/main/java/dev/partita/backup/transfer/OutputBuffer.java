package dev.partita.backup.transfer;

import dev.partita.backup.job.RecordJson;
import dev.partita.backup.store.ObjectStore;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** A growing buffer for the content of an object. Not thread-safe. */
public final class OutputBuffer extends OutputStream {
  private byte[] bytes;
  private int size;

  public OutputBuffer(int capacity) {
    bytes = new byte[capacity];
  }

  @Override
  public void write(int value) {
    reserve(1);
    bytes[size++] = (byte) value;
  }

  @Override
  public void write(byte[] source, int offset, int length) {
    reserve(length);
    System.arraycopy(source, offset, bytes, size, length);
    size += length;
  }

  /** Appends a record or map as a line of JSON. */
  public void writeLine(Object value) throws IOException {
    write(RecordJson.write(value));
    write('\n');
  }

  private void reserve(int length) {
    if (bytes.length - size < length) {
      bytes = Arrays.copyOf(bytes, Math.max(size + length, size + size / 2));
    }
  }

  /** The backing array, valid up to {@link #size}. */
  public byte[] array() {
    return bytes;
  }

  public int size() {
    return size;
  }

  public void clear() {
    size = 0;
  }

  public String md5() {
    return Digests.md5(bytes, size);
  }

  /** Stores the content and returns its ETag. */
  public String upload(ObjectStore store, String key) throws IOException {
    return store.put(key, bytes, size);
  }
}
