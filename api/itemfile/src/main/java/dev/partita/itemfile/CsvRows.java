package dev.partita.itemfile;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Splits text into rows as in RFC 4180, and skips rows without any value. Not thread-safe. */
public final class CsvRows {
  private final Iterator<CsvRecord> rows;
  private long line;

  /**
   * Creates a reader.
   *
   * @param rowCharsMax a longer row ends the file
   * @param padded whether spaces may surround quoted fields
   */
  public CsvRows(Reader text, char delimiter, int rowCharsMax, boolean padded) {
    this.rows =
        CsvReader.builder()
            .fieldSeparator(delimiter)
            .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
            .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
            .allowUnclosedQuote(false)
            .trimWhitespacesAroundQuotes(padded)
            .maxBufferSize(rowCharsMax)
            .build(
                CsvRecordHandler.builder()
                    .maxFieldSize(rowCharsMax)
                    .maxRecordSize(rowCharsMax)
                    .build(),
                text)
            .iterator();
  }

  /**
   * The fields of the next row; null at the end.
   *
   * @throws MalformedFileException if the rest of the text is unreadable
   */
  public @Nullable List<String> next() throws IOException {
    try {
      while (rows.hasNext()) {
        CsvRecord row = rows.next();
        line = row.getStartingLineNumber();
        List<String> fields = row.getFields();
        for (String field : fields) {
          if (!field.isEmpty()) {
            return fields;
          }
        }
      }
      return null;
    } catch (UncheckedIOException failed) {
      throw Objects.requireNonNull(failed.getCause());
    } catch (RuntimeException failed) {
      Throwable cause = failed.getCause();
      String detail = cause == null ? "" : ": " + cause.getMessage();
      throw new MalformedFileException(
          detail.contains("maximum buffer size")
              ? "The row after line " + line + " is too long; is a closing quote missing?"
              : failed.getMessage() + detail.lines().findFirst().orElse(""));
    }
  }

  /** The line on which the last row started, from 1. */
  public long line() {
    return line;
  }
}
