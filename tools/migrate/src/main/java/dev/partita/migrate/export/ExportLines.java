package dev.partita.migrate.export;

import dev.partita.migrate.item.ItemJson;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Reads the items of a full export in DynamoDB JSON: one {@code {"Item":...}} on each line. */
final class ExportLines implements Closeable {
  /** Several times the JSON of the largest item. */
  static final int LINE_BYTES_MAX = 16 << 20;

  private static final int PAGE_BYTES = 1 << 20;

  private final InputStream in;
  private final byte[] buffer = new byte[64 << 10];
  private int position;
  private int end;

  ExportLines(InputStream in) {
    this.in = in;
  }

  /** The next items, of about a megabyte together; none at the end. */
  List<byte[]> page() throws IOException {
    List<byte[]> items = new ArrayList<>();
    for (int bytes = 0; bytes < PAGE_BYTES && fill(); ) {
      byte[] line = line();
      int before = items.size();
      ItemJson.read(
          line,
          (name, parser) -> {
            if (name.equals("Item")) {
              items.add(ItemJson.slice(parser, line));
            } else {
              parser.skipChildren();
            }
          });
      if (items.size() != before + 1) {
        throw new IOException("a line does not have one Item");
      }
      bytes += line.length;
    }
    return items;
  }

  private byte[] line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    while (fill()) {
      int start = position;
      while (position < end && buffer[position] != '\n') {
        position++;
      }
      line.write(buffer, start, position - start);
      if (line.size() > LINE_BYTES_MAX) {
        throw new IOException("a line is longer than any item");
      }
      if (position < end) {
        position++;
        break;
      }
    }
    return line.toByteArray();
  }

  /** Whether there is another byte. */
  private boolean fill() throws IOException {
    if (position == end) {
      position = 0;
      end = in.readNBytes(buffer, 0, buffer.length);
    }
    return position < end;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
