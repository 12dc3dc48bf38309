package dev.partita.itemfile;

import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Limits how much text a parser reads for one record, and keeps the failure of a read. */
final class TextInput extends Reader {
  /** Enough for an item of 400 KB, unless it has very many numbers with large exponents. */
  private static final int RECORD_CHARS_MAX = 8 << 20;

  private final TextReader in;
  private @Nullable IOException failure;
  private long recordChars;
  private long tokenCharsLeft = Long.MAX_VALUE;

  TextInput(TextReader in) {
    this.in = in;
  }

  void startRecord() {
    recordChars = 0;
  }

  /** Fails once the parser has read about {@code count} more characters. */
  void limitToken(int count) {
    tokenCharsLeft = count;
  }

  long bytesRead() {
    return in.bytesRead();
  }

  /** Throws the failure of an earlier read, which a parser may have wrapped. */
  void rethrowFailure() throws IOException {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    try {
      if (recordChars > RECORD_CHARS_MAX) {
        throw new MalformedFileException("A record is longer than 8 MiB");
      }
      if (tokenCharsLeft < 0) {
        throw new MalformedFileException("A name or value, or the space before it, is too long");
      }
      if (in.bytesRead() == 0) {
        requireText(in.signature());
      }
      int count = in.read(target, offset, length);
      recordChars += Math.max(0, count);
      tokenCharsLeft -= Math.max(0, count);
      return count;
    } catch (UndecodableTextException invalid) {
      failure =
          in.name().isEmpty()
              ? new MalformedFileException(
                  "Invalid " + invalid.encoding() + " at byte " + invalid.offset())
              : invalid;
      throw failure;
    } catch (IOException | RuntimeException failed) {
      failure = failed instanceof IOException io ? io : new IOException(failed);
      throw failure;
    }
  }

  private static void requireText(byte[] signature) throws MalformedFileException {
    Compression compression = Compression.detect(signature);
    if (compression != Compression.NONE) {
      throw new MalformedFileException("Expected text, but found " + compression + " data");
    }
    if (ByteBuffer.wrap(signature).getInt() == 0xE00100EA) {
      throw new MalformedFileException("Binary Ion is not supported; convert it to Ion text");
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
