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
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Decodes a user's text file, independently of the locale. A byte order mark selects UTF-8, UTF-16
 * or UTF-32 and is dropped. Without one, the encoding is the given one, else UTF-16 if the text
 * starts like it, else UTF-8.
 *
 * <p>Undecodable bytes are never replaced: the text before them is delivered, then a read throws
 * {@link UndecodableTextException}, and the next read continues after them. Only JDK classes are
 * loaded unless the file is compressed with zstd. Not thread-safe.
 */
public final class TextReader extends Reader {
  private static final int BUFFER_SIZE = 1 << 16;

  private final InputStream in;
  private final String name;
  private final @Nullable Charset encoding;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE).flip();
  private CharBuffer chars = CharBuffer.allocate(BUFFER_SIZE).flip();
  private @Nullable CharsetDecoder decoder;
  private boolean ended;
  private long bytesRead;
  private int invalidBytes;
  private long decodedLine = 1;
  private boolean decodedReturn;
  private boolean lineEndedWithReturn;

  /** Reads an uncompressed stream. */
  public TextReader(InputStream in, String name, @Nullable Charset encoding) {
    this.in = in;
    this.name = name;
    this.encoding = encoding;
  }

  /**
   * Reads a stream, which may be compressed with gzip or zstd.
   *
   * @param name for messages
   * @param encoding of a text without a byte order mark; null to detect it
   */
  public static TextReader open(InputStream in, String name, @Nullable Charset encoding)
      throws IOException {
    return new TextReader(Compression.detectAndDecompress(in), name, encoding);
  }

  /** Like {@link #open(InputStream, String, Charset)}, for a file. */
  public static TextReader open(Path file, @Nullable Charset encoding) throws IOException {
    InputStream in = Files.newInputStream(file);
    try {
      return open(in, file.toString(), encoding);
    } catch (IOException failed) {
      in.close();
      throw new IOException(file + ": " + failed.getMessage(), failed);
    }
  }

  /**
   * Reads a whole file, with every line end as LF.
   *
   * @throws IOException also if it has more than {@code charsMax} characters
   */
  public static String readAll(Path file, @Nullable Charset encoding, int charsMax)
      throws IOException {
    StringBuilder text = new StringBuilder();
    try (TextReader reader = open(file, encoding)) {
      while (reader.hasText()) {
        text.append(reader.chars);
        reader.chars.position(reader.chars.limit());
        if (text.length() > charsMax) {
          throw new IOException(file + " has more than " + charsMax + " characters");
        }
      }
    }
    return text.toString().replace("\r\n", "\n").replace('\r', '\n');
  }

  /** The name of the file. */
  public String name() {
    return name;
  }

  /**
   * Reads a line that ends with LF, CRLF or CR.
   *
   * @return the line without its end; null at the end of the text
   * @throws IOException also if it has more than {@code charsMax} characters
   */
  public @Nullable String readLine(int charsMax) throws IOException {
    StringBuilder line = new StringBuilder();
    while (hasText()) {
      char next = chars.get();
      boolean completesLineEnd = lineEndedWithReturn && next == '\n';
      lineEndedWithReturn = next == '\r';
      if (completesLineEnd) {
        continue;
      }
      if (next == '\n' || next == '\r') {
        return line.toString();
      }
      if (line.length() == charsMax) {
        throw new IOException(name + " has a line of more than " + charsMax + " characters");
      }
      line.append(next);
    }
    return line.isEmpty() ? null : line.toString();
  }

  /**
   * Returns about the next 65,536 characters without consuming them; fewer if the text ends or
   * undecodable bytes follow.
   */
  public String peek() throws IOException {
    boolean more = true;
    while (more) {
      more = decode();
    }
    return chars.toString();
  }

  /** Like {@link #peek}, but with the whole first line, up to about {@code charsMax} characters. */
  public String peekLine(int charsMax) throws IOException {
    String start = peek();
    while (!ended
        && invalidBytes == 0
        && start.length() < charsMax
        && start.indexOf('\n') < 0
        && start.indexOf('\r') < 0) {
      chars = CharBuffer.allocate(2 * chars.capacity()).put(chars).flip();
      start = peek();
    }
    return start;
  }

  /** Throws if undecodable bytes follow the text that {@link #peek} returned. */
  public void requireDecodable() throws UndecodableTextException {
    if (invalidBytes > 0) {
      throw undecodable();
    }
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (!hasText()) {
      return -1;
    }
    int count = Math.min(length, chars.remaining());
    chars.get(target, offset, count);
    return count;
  }

  /** The number of bytes read from the stream, including read-ahead. */
  long bytesRead() {
    return bytesRead;
  }

  /** The first four bytes, padded with zeros. Valid only before the first read. */
  byte[] signature() throws IOException {
    while (!ended && bytes.remaining() < Integer.BYTES) {
      fill();
    }
    byte[] signature = new byte[Integer.BYTES];
    bytes.get(0, signature, 0, Math.min(Integer.BYTES, bytes.remaining()));
    return signature;
  }

  private boolean hasText() throws IOException {
    if (chars.hasRemaining() || decode()) {
      return true;
    }
    if (invalidBytes == 0) {
      return false;
    }
    UndecodableTextException failure = undecodable();
    bytes.position(bytes.position() + invalidBytes);
    invalidBytes = 0;
    throw failure;
  }

  private UndecodableTextException undecodable() {
    Charset charset = decoder == null ? StandardCharsets.UTF_8 : decoder.charset();
    return new UndecodableTextException(name, decodedLine, charset, bytesRead - bytes.remaining());
  }

  /** Appends characters. Returns false at the end, at undecodable bytes or if there is no room. */
  private boolean decode() throws IOException {
    if (decoder == null) {
      decoder = detectEncoding().newDecoder();
    }
    while (true) {
      int start = chars.compact().position();
      CoderResult result = decoder.decode(bytes, chars, ended);
      int end = chars.flip().limit();
      invalidBytes = result.isError() ? result.length() : 0;
      if (end > start) {
        countLines(start, end);
        return true;
      }
      if (ended || !result.isUnderflow()) {
        return false;
      }
      fill();
    }
  }

  private void countLines(int start, int end) {
    char[] text = chars.array();
    for (int index = start; index < end; index++) {
      if (text[index] == '\r' || (text[index] == '\n' && !decodedReturn)) {
        decodedLine++;
      }
      decodedReturn = text[index] == '\r';
    }
  }

  private Charset detectEncoding() throws IOException {
    int start = ByteBuffer.wrap(signature()).getInt();
    boolean hasFourBytes = bytes.remaining() >= Integer.BYTES;
    if (hasFourBytes && (start == 0xFFFE0000 || start == 0x0000FEFF)) {
      return StandardCharsets.UTF_32;
    }
    if (start >>> 16 == 0xFEFF || start >>> 16 == 0xFFFE) {
      return StandardCharsets.UTF_16;
    }
    if (start >>> 8 == 0xEFBBBF) {
      bytes.position(3);
      return StandardCharsets.UTF_8;
    }
    if (encoding != null) {
      return encoding;
    }
    // Two characters below U+0100 in UTF-16 have a zero in every other byte.
    if (hasFourBytes && start != 0 && (start & 0x00FF00FF) == 0) {
      return StandardCharsets.UTF_16LE;
    }
    return hasFourBytes && start != 0 && (start & 0xFF00FF00) == 0
        ? StandardCharsets.UTF_16BE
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
