package dev.partita.backup.transfer.load;

import dev.partita.engine.feed.Blocking;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Counts the bytes read from an object. */
final class CountingInput extends FilterInputStream {
  private long count;
  private boolean failed;

  CountingInput(InputStream in) {
    super(in);
  }

  long count() {
    return count;
  }

  /** Whether the object could not be read. */
  boolean hasFailed() {
    return failed;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    Blocking.checkInterrupt();
    try {
      int read = in.read(target, offset, length);
      count += Math.max(0, read);
      return read;
    } catch (IOException failure) {
      failed = true;
      throw failure;
    }
  }
}
