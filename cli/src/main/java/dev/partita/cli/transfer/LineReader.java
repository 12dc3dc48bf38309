package dev.partita.cli.transfer;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Reads one JSON item per line. A line with broken syntax does not affect the next one. */
final class LineReader implements ItemSource {
  /** An item of 400 KB takes less than this, in any spelling. */
  static final int LINE_BYTES_MAX = 8 << 20;

  private static final int BUFFER_BYTES = 1 << 16;

  private final InputStream in;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream(256);
  private long number;
  private boolean afterReturn;

  LineReader(InputStream source) throws IOException {
    in = new BufferedInputStream(source, BUFFER_BYTES);
    in.mark(3);
    String start = HexFormat.of().formatHex(in.readNBytes(3));
    if (start.startsWith("fffe") || start.startsWith("feff")) {
      throw new IOException("the file is UTF-16; convert it to UTF-8, or use --format json");
    }
    if (!start.equals("efbbbf")) {
      in.reset();
    }
  }

  @Override
  public boolean advance() throws IOException {
    boolean blank = true;
    while (blank) {
      line.reset();
      int read = in.read();
      if (afterReturn && read == '\n') {
        read = in.read();
      }
      if (read < 0) {
        return false;
      }
      number++;
      for (; read >= 0 && read != '\n' && read != '\r'; read = in.read()) {
        if (line.size() == LINE_BYTES_MAX) {
          throw new IOException("line " + number + " has more than 8 MiB; are there line breaks?");
        }
        blank &= read <= ' ';
        line.write(read);
      }
      afterReturn = read == '\r';
    }
    return true;
  }

  @Override
  public String unit() {
    return "line";
  }

  @Override
  public long number() {
    return number;
  }

  @Override
  public ItemLine item() throws IOException {
    byte[] text = line.toByteArray();
    try {
      // The JSON parser accepts overlong sequences.
      var _ = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(text));
    } catch (CharacterCodingException invalid) {
      throw new IOException("Invalid UTF-8", invalid);
    }
    return ItemLine.parse(number, text);
  }
}
