package dev.partita.cli.transfer.items;

import dev.partita.client.JsonTree;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * Writes items in one format, each with a single write to its stream. Closing it does not close the
 * stream. Thread-safe.
 */
public interface ItemWriter extends Closeable {
  /** Writes an item in the API's JSON and returns about how many bytes that takes. */
  int write(JsonTree item) throws IOException;

  /** Completes the output. */
  default void finish() throws IOException {}

  /** What the output has lost so far, if anything. */
  default Optional<String> warning() {
    return Optional.empty();
  }

  @Override
  default void close() throws IOException {}

  /** Writes lines of {@code {"Item": ...}}, a format that AWS's own import accepts too. */
  static ItemWriter lines(OutputStream out) {
    return lines(out, item -> "{\"Item\":" + item.json() + "}");
  }

  private static ItemWriter lines(OutputStream out, Function<JsonTree, String> format) {
    return item -> {
      byte[] line = (format.apply(item) + "\n").getBytes(StandardCharsets.UTF_8);
      synchronized (out) {
        out.write(line);
      }
      return line.length;
    };
  }

  /** Writes lines of plain JSON, with sets as arrays and binary values as strings. */
  static ItemWriter plainJson(OutputStream out) {
    AtomicBoolean lostType = new AtomicBoolean();
    AtomicBoolean looksMarked = new AtomicBoolean();
    PlainJson.Marker unmarked =
        (type, content) -> {
          (type == ValueType.M ? looksMarked : lostType).set(true);
          return content;
        };
    ItemWriter lines = lines(out, item -> PlainJson.plainMembers(item, unmarked).json());
    return new ItemWriter() {
      @Override
      public int write(JsonTree item) throws IOException {
        return lines.write(item);
      }

      @Override
      public Optional<String> warning() {
        String losses =
            (lostType.get() ? "sets were written as arrays, and binary values as strings; " : "")
                + (looksMarked.get()
                    ? "some maps look like marks, and need import --format plain-json; "
                    : "");
        return losses.isEmpty()
            ? Optional.empty()
            : Optional.of(losses + "--format marked-json keeps their types");
      }
    };
  }

  /** Writes lines of plain JSON with marks for the types that JSON lacks, as the console does. */
  static ItemWriter markedJson(OutputStream out) {
    return lines(out, item -> PlainJson.plainMembers(item, PlainJson::marked).json());
  }

  /**
   * Writes CSV.
   *
   * @param table whose keys are the first columns
   * @param typed whether the header names the types
   * @param scratch a directory for a temporary copy of the items
   */
  static ItemWriter csv(OutputStream out, TargetTable table, boolean typed, Path scratch)
      throws IOException {
    return new CsvExport(out, table, typed, scratch);
  }
}
