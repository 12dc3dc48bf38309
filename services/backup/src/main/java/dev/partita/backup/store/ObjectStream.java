package dev.partita.backup.store;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;

/** Streams an object and fails if it does not have its listed length. */
final class ObjectStream extends InputStream {
  private final ObjectStore.Entry object;
  private final InputStream content;
  private final Closeable abort;
  private long position;

  /**
   * @param abort releases the source without reading the rest
   */
  ObjectStream(ObjectStore.Entry object, InputStream content, Closeable abort) {
    this.object = object;
    this.content = content;
    this.abort = abort;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int read;
    try {
      read = content.read(bytes, offset, length);
    } catch (RuntimeException failed) {
      // The SDK's streams throw unchecked exceptions.
      throw new IOException("failed to read " + object.key(), failed);
    }
    if (read >= 0) {
      position += read;
    } else if (position != object.bytes()) {
      throw new IOException(
          "%s ended after %d of %d bytes".formatted(object.key(), position, object.bytes()));
    }
    return read;
  }

  @Override
  public void close() throws IOException {
    if (position < object.bytes()) {
      abort.close();
    } else {
      content.close();
    }
  }
}
