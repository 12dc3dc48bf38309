package dev.partita.itemfile;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, and limits how much a parser reads for one
 * record. All text before an undecodable byte is delivered before the error.
 */
final class TextInput extends Reader {
  /** An item of 400 KB takes less than this in any format. */
  private static final int RECORD_CHARS_MAX = 8 << 20;

  private static final int BUFFER_BYTES = 1 << 15;

  private final InputStream in;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).flip();
  private final CharBuffer chars = CharBuffer.allocate(BUFFER_BYTES).flip();
  private @Nullable CharsetDecoder decoder;
  private @Nullable IOException failure;
  private boolean ended;
  private long bytesRead;
  private long recordChars;
  private long tokenCharsLeft = Long.MAX_VALUE;

  TextInput(InputStream in) {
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
    return bytesRead;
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
      if (!chars.hasRemaining() && !decode()) {
        return -1;
      }
    } catch (IOException | RuntimeException failed) {
      failure = failed instanceof IOException io ? io : new IOException(failed);
      throw failure;
    }
    int count = Math.min(length, chars.remaining());
    chars.get(target, offset, count);
    recordChars += count;
    tokenCharsLeft -= count;
    return count;
  }

  private boolean decode() throws IOException {
    if (decoder == null) {
      decoder = detectEncoding().newDecoder();
    }
    while (true) {
      CoderResult result = decoder.decode(bytes, chars.clear(), ended);
      if (chars.flip().hasRemaining()) {
        return true;
      }
      if (result.isError()) {
        throw new MalformedFileException(
            "Invalid " + decoder.charset() + " at byte " + (bytesRead - bytes.remaining()));
      }
      if (ended) {
        return false;
      }
      fill();
    }
  }

  private Charset detectEncoding() throws IOException {
    while (!ended && bytes.remaining() < Integer.BYTES) {
      fill();
    }
    Compression compression = Compression.detect(bytes.array());
    if (compression != Compression.NONE) {
      throw new MalformedFileException("Expected text, but found " + compression + " data");
    }
    int start = ByteBuffer.wrap(bytes.array()).getInt();
    if (start == 0xE00100EA) {
      throw new MalformedFileException("Binary Ion is not supported; convert it to Ion text");
    }
    if (start >>> 8 == 0xEFBBBF) {
      bytes.position(3);
    }
    return start >>> 16 == 0xFEFF || start >>> 16 == 0xFFFE
        ? StandardCharsets.UTF_16
        : StandardCharsets.UTF_8;
  }

  private void fill() throws IOException {
    bytes.compact();
    int count = in.read(bytes.array(), bytes.position(), bytes.remaining());
    ended = count < 0;
    bytesRead += Math.max(0, count);
    bytes.position(bytes.position() + Math.max(0, count)).flip();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
