package dev.partita.cli.upload;

import dev.partita.itemfile.Compression;
import dev.partita.itemfile.TextReader;
import dev.partita.server.conversion.Conversion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** The file of a request. It can be read several times. */
final class UploadedFile {
  private static final int TEXT_BYTES_MAX = 32 << 20;
  private static final int SCHEMA_CHARS_MAX = 4 << 20;

  /** The readers look ahead by up to one record of this size, in buffers of characters. */
  private static final int LOOKAHEAD_BYTES_MAX = 8 << 20;

  private static final int BYTES_PER_LOOKAHEAD_BYTE = 4;

  private final Conversion conversion;
  private final int start;
  private final @Nullable Charset encoding;
  private long lookahead;

  UploadedFile(Conversion conversion, UploadRequest request) throws IOException {
    this.conversion = conversion;
    this.start = request.fileStart();
    this.encoding = request.encoding();
  }

  TextReader open() throws IOException {
    byte[] body = conversion.request();
    InputStream file =
        Base64.getDecoder().wrap(new ByteArrayInputStream(body, start, body.length - start));
    return new TextReader(new Limited(Compression.detectAndDecompress(file)), "the file", encoding);
  }

  /** The whole text, with every line end as LF. */
  String readSchema() throws IOException {
    StringBuilder text = new StringBuilder();
    char[] chars = new char[8192];
    try (TextReader reader = open()) {
      for (int count = reader.read(chars); count >= 0; count = reader.read(chars)) {
        if (text.append(chars, 0, count).length() > SCHEMA_CHARS_MAX) {
          throw conversion.tooLarge("the schema has more than 4 MiB");
        }
      }
    }
    return text.toString().replace("\r\n", "\n").replace('\r', '\n');
  }

  /** Counts the decompressed bytes. */
  private final class Limited extends InputStream {
    private final InputStream in;
    private long total;

    Limited(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      int count = in.read(target, offset, length);
      total += Math.max(0, count);
      if (total > TEXT_BYTES_MAX) {
        throw conversion.tooLarge("the file has more than 32 MiB when it is decompressed");
      }
      long more = Math.max(0, Math.min(total, LOOKAHEAD_BYTES_MAX) - lookahead);
      conversion.reserve(more * BYTES_PER_LOOKAHEAD_BYTE);
      lookahead += more;
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
