package dev.partita.backup.transfer.load;

import dev.partita.engine.feed.Blocking;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Counts the bytes read from an object. */
final class CountingInput extends FilterInputStream {
  private long count;

  CountingInput(InputStream in) {
    super(in);
  }

  long count() {
    return count;
  }

  @Override
  public int read() throws IOException {
    int value = in.read();
    count += value < 0 ? 0 : 1;
    return value;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    Blocking.checkInterrupt();
    int read = in.read(target, offset, length);
    count += Math.max(0, read);
    return read;
  }
}
