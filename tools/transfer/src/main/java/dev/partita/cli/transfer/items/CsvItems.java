package dev.partita.cli.transfer.items;

import dev.partita.cli.transfer.items.JsonScanner.SyntaxException;
import dev.partita.client.JsonTree;
import dev.partita.itemfile.CsvRows;
import dev.partita.itemfile.MalformedFileException;
import dev.partita.itemfile.TextReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads items from CSV as spreadsheets and the AWS console save it. */
final class CsvItems {
  private final CsvHeader header;
  private final List<ValueType> types = new ArrayList<>();
  private final @Nullable DecimalSeparator decimal;
  private final Records records;

  /** The columns whose type nobody has declared. */
  private final Set<String> untyped = new HashSet<>();

  private final TypeHints hints = new TypeHints();
  private final Set<String> ambiguous = new HashSet<>();

  private CsvItems(CsvHeader header, TargetTable target, ItemFile.Options options, Records records)
      throws MalformedFileException {
    this.header = header;
    this.decimal = options.decimal();
    this.records = records;
    Map<String, ValueType> given = options.types();
    for (String name : given.keySet()) {
      header.require(name, "--types");
    }
    for (CsvHeader.Column column : header.columns()) {
      ValueType declared = column.type();
      ValueType type =
          given.getOrDefault(
              column.name(), declared != null ? declared : target.types().get(column.name()));
      if (type == null) {
        untyped.add(column.name());
      }
      types.add(type == null ? ValueType.S : type);
    }
  }

  static void read(TextReader text, TargetTable target, ItemFile.Options options, Records records)
      throws IOException {
    String start = text.peekLine(Records.SIZE_MAX);
    text.requireDecodable();
    if (target.keys().isEmpty()) {
      throw new MalformedFileException("reading CSV requires permission for DescribeTable");
    }
    CsvHeader header =
        options.columns().isEmpty()
            ? CsvHeader.find(start, target, options.delimiter())
            : CsvHeader.given(options.columns(), start, target, options.delimiter());
    CsvItems items = new CsvItems(header, target, options, records);
    if (options.decimal() != null && !items.types.contains(ValueType.N)) {
      records.sink().note("warning: --decimal has no effect; name the numbers with --types NAME=N");
    }
    boolean hasTitle = false;
    for (int line = 1; line < header.line(); line++) {
      String skipped = text.readLine(Records.SIZE_MAX);
      hasTitle |= skipped != null && !skipped.isBlank();
    }
    if (hasTitle) {
      records.sink().note("skipped the lines above the header in line " + header.line());
    }
    try {
      items.readRows(text, options.columns());
    } finally {
      items.hints.note().ifPresent(records.sink()::note);
    }
  }

  private void readRows(TextReader text, List<String> given) throws IOException {
    CsvRows rows = new CsvRows(text, header.delimiter(), Records.SIZE_MAX, header.padded());
    List<String> names = given.isEmpty() ? rows.next() : given;
    TotalRows totals = new TotalRows(types.size(), records.sink());
    // The parser also counts the LF of a CRLF that ended the last line of the title.
    long linesAbove = given.isEmpty() ? header.line() - rows.line() : 0;
    for (List<String> row = next(rows, linesAbove); !row.isEmpty(); row = next(rows, linesAbove)) {
      if (row.size() == 1 && row.getFirst().isBlank() && types.size() > 1) {
        continue;
      }
      Position position = records.next(linesAbove + rows.line());
      if (row.size() > 1 && row.equals(names)) {
        records.sink().note("skipped a repeated header in " + position.text());
        continue;
      }
      if (!given.isEmpty() && position.record() == 1 && isHeading(row, given)) {
        records
            .sink()
            .note(
                "warning: "
                    + position.text()
                    + " looks like a title or header, but with --columns every row is an item");
      }
      records.sink().willParse(row.stream().mapToLong(String::length).sum());
      JsonTree item;
      try {
        item = item(row, position);
      } catch (SyntaxException invalid) {
        records.sink().invalid(position, String.valueOf(invalid.getMessage()));
        continue;
      }
      records.item(position, item);
      totals.add(row, position);
    }
    totals.finish();
  }

  private static boolean isHeading(List<String> row, List<String> names) {
    List<String> filled = row.stream().map(String::strip).filter(cell -> !cell.isEmpty()).toList();
    Set<String> known = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    known.addAll(names);
    return (filled.size() == 1 && row.size() > 2) || filled.stream().anyMatch(known::contains);
  }

  private static List<String> next(CsvRows rows, long linesAbove) throws IOException {
    try {
      List<String> row = rows.next();
      return row == null ? List.of() : row;
    } catch (MalformedFileException broken) {
      throw new MalformedFileException(
          "the row after line %d has a misplaced or unclosed quote, or is larger than 8 MiB"
              .formatted(linesAbove + rows.line()));
    }
  }

  private JsonTree item(List<String> row, Position position) throws IOException {
    if (row.size() != types.size()) {
      throw new SyntaxException(
          "the row has %d fields, but %s has %d; check the delimiter and quotes"
              .formatted(
                  row.size(), header.line() == 0 ? "--columns" : "the header", types.size()));
    }
    Map<String, JsonTree> item = new LinkedHashMap<>();
    for (int index = 0; index < row.size(); index++) {
      String name = header.columns().get(index).name();
      String cell = header.padded() ? row.get(index).replaceFirst("^ ", "") : row.get(index);
      if (cell.isEmpty()) {
        continue;
      }
      if (name.isEmpty()) {
        throw new SyntaxException("column " + (index + 1) + " has a value, but no name");
      }
      JsonTree value;
      try {
        // Base64 has no apostrophe, so one in a binary cell can only be the formula guard.
        boolean isGuarded = header.typed() || types.get(index) == ValueType.B;
        String text = isGuarded ? CsvCells.unguarded(cell) : cell;
        if (types.get(index) == ValueType.N) {
          text = number(text.strip(), name, position);
        } else if (untyped.contains(name)) {
          hints.add(name, text);
        }
        value = CsvCells.value(text, types.get(index));
      } catch (SyntaxException invalid) {
        throw new SyntaxException("column " + name + ": " + invalid.getMessage());
      }
      if (item.put(name, value) != null) {
        throw new SyntaxException("two columns have a value for " + name);
      }
    }
    return new JsonTree(item);
  }

  /**
   * Spreadsheets delimit with semicolons where the decimal separator is a comma, and with commas
   * where it is a point. Other delimiters tell nothing.
   */
  private String number(String text, String column, Position position) throws SyntaxException {
    if (decimal != null) {
      return decimal.normalize(text);
    }
    if (header.delimiter() == ',' || !DecimalSeparator.isAmbiguous(text)) {
      return text;
    }
    if (header.delimiter() == ';') {
      throw new SyntaxException(
          "'%s' may be %s or %s; give --decimal comma or --decimal point"
              .formatted(text, text.replace(".", ""), text));
    }
    if (ambiguous.add(column)) {
      records
          .sink()
          .note(
              ("warning: %s: column %s: read '%s' with a decimal point; if the point groups"
                      + " thousands, import again with --decimal comma")
                  .formatted(position.text(), column, text));
    }
    return text;
  }
}
