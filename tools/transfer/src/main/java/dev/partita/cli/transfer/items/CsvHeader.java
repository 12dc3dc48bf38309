package dev.partita.cli.transfer.items;

import dev.partita.itemfile.CsvRows;
import dev.partita.itemfile.MalformedFileException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The header of a CSV file: the first row that names the table's partition key.
 *
 * @param line on which it starts, from 1; 0 if the user gave it
 * @param padded whether a space follows each delimiter
 * @param typed whether the key's column is named like {@code id (S)}; only then is such an ending a
 *     type in the other columns too
 */
record CsvHeader(char delimiter, long line, boolean padded, boolean typed, List<Column> columns) {
  private static final String DELIMITERS = ",;\t|";
  private static final int TITLE_LINES_MAX = 50;
  private static final Pattern TYPED = Pattern.compile("(?s)(.+) \\(([A-Z]{1,4})\\)");

  /** A column; its name is empty if the header has none for it. */
  record Column(String name, @Nullable ValueType type) {}

  /**
   * Finds the header and the delimiter.
   *
   * @param start the beginning of the file
   * @throws MalformedFileException if there is no header, or more than one reading of it
   */
  static CsvHeader find(String start, TargetTable target, @Nullable Character delimiter)
      throws IOException {
    List<CsvHeader> candidates = new ArrayList<>();
    int offset = 0;
    // A title need not be valid CSV, so each line is tried on its own.
    for (int line = 1; line <= TITLE_LINES_MAX && offset < start.length(); line++) {
      for (char candidate : (delimiter == null ? DELIMITERS : "" + delimiter).toCharArray()) {
        CsvHeader header = parse(start.substring(offset), candidate, line, target);
        if (header != null) {
          candidates.add(header);
        }
      }
      if (!candidates.isEmpty()) {
        return choose(candidates).validated(target);
      }
      offset = nextLine(start, offset);
    }
    throw new MalformedFileException(
        ("the file is neither JSON nor CSV with a column for the key %s of table %s; check the"
                + " header and --delimiter, or name the columns of a file without a header with"
                + " import --columns; the file starts with %s%s")
            .formatted(
                target.keys().getFirst(),
                target.name(),
                CsvCells.excerpt(start.strip().lines().findFirst().orElse("")),
                otherCase(start.strip().lines().findFirst().orElse(""), target.keys().getFirst())));
  }

  /**
   * Uses names that the user gave, and finds the delimiter that yields as many fields.
   *
   * @param start the beginning of the file
   */
  static CsvHeader given(
      List<String> names, String start, TargetTable target, @Nullable Character delimiter)
      throws IOException {
    if (of(names, ',', 0, false, target) == null) {
      throw new MalformedFileException("--columns lacks the key " + target.keys().getFirst());
    }
    String text = start.stripLeading();
    List<CsvHeader> candidates = new ArrayList<>();
    for (char candidate : (delimiter == null ? DELIMITERS : "" + delimiter).toCharArray()) {
      List<String> cells = firstRow(text, candidate, true);
      CsvHeader header =
          of(names, candidate, 0, isPadded(firstRow(text, candidate, false)), target);
      if (header != null && (delimiter != null || cells.size() == names.size())) {
        candidates.add(header);
      }
    }
    if (candidates.isEmpty() || (candidates.size() > 1 && names.size() > 1)) {
      throw new MalformedFileException(
          ("%s splits the first row into the %d fields of --columns; check them, or give"
                  + " --delimiter: %s")
              .formatted(
                  candidates.isEmpty() ? "no delimiter" : "more than one delimiter",
                  names.size(),
                  CsvCells.excerpt(text.lines().findFirst().orElse(""))));
    }
    return candidates.getFirst().validated(target);
  }

  /** A remark if {@code text} has the name in another case; otherwise empty. */
  private static String otherCase(String text, String name) {
    return Pattern.compile("(?iU)(?<!\\w)" + Pattern.quote(name) + "(?!\\w)")
        .matcher(text)
        .results()
        .filter(found -> !found.group().equals(name))
        .map(found -> "; '" + found.group() + "' differs only in case")
        .findFirst()
        .orElse("");
  }

  private static int nextLine(String text, int offset) {
    int end = offset;
    while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
      end++;
    }
    return end + (text.startsWith("\r\n", end) ? 2 : 1);
  }

  private static CsvHeader choose(List<CsvHeader> candidates) throws MalformedFileException {
    if (candidates.stream().filter(header -> header.columns.size() > 1).count() > 1) {
      throw new MalformedFileException(
          "line %d: the header can be split at several characters; give --delimiter"
              .formatted(candidates.getFirst().line));
    }
    return candidates.stream()
        .max(Comparator.comparingInt(header -> header.columns.size()))
        .orElseThrow();
  }

  private static @Nullable CsvHeader parse(
      String text, char delimiter, long line, TargetTable target) throws IOException {
    List<String> cells = firstRow(text, delimiter, false);
    boolean padded = isPadded(cells);
    return of(padded ? firstRow(text, delimiter, true) : cells, delimiter, line, padded, target);
  }

  private static boolean isPadded(List<String> cells) {
    return cells.size() > 1 && cells.stream().skip(1).allMatch(cell -> cell.startsWith(" "));
  }

  /** Null if no cell names the partition key. */
  private static @Nullable CsvHeader of(
      List<String> cells, char delimiter, long line, boolean padded, TargetTable target) {
    for (boolean typed : new boolean[] {false, true}) {
      List<Column> columns = cells.stream().map(cell -> column(cell, typed, padded)).toList();
      if (columns.stream().anyMatch(column -> target.isPartitionKey(column.name))) {
        return new CsvHeader(delimiter, line, padded, typed, columns);
      }
    }
    return null;
  }

  private static List<String> firstRow(String text, char delimiter, boolean padded)
      throws IOException {
    CsvRows rows = new CsvRows(new StringReader(text), delimiter, Records.SIZE_MAX, padded);
    try {
      List<String> row = rows.next();
      return row == null || rows.line() > 1 ? List.of() : row;
    } catch (MalformedFileException _) {
      return List.of();
    }
  }

  private static Column column(String cell, boolean typed, boolean padded) {
    Matcher matcher = TYPED.matcher(padded ? cell.strip() : cell.stripTrailing());
    return typed && matcher.matches() && ValueType.isName(matcher.group(2))
        ? new Column(CsvCells.unguarded(matcher.group(1)), ValueType.valueOf(matcher.group(2)))
        : new Column(cell.strip(), null);
  }

  private CsvHeader validated(TargetTable target) throws MalformedFileException {
    Set<Column> seen = new HashSet<>();
    for (Column column : columns) {
      if (!column.name.isEmpty() && !seen.add(column)) {
        throw new MalformedFileException(
            "%s has the column '%s' twice".formatted(place(), column.name));
      }
    }
    for (String key : target.keys()) {
      require(key, "the key");
    }
    return this;
  }

  private String place() {
    return line == 0 ? "--columns" : "line " + line + ": the header";
  }

  /** Throws unless there is a column with this name, which {@code source} demands. */
  void require(String name, String source) throws MalformedFileException {
    List<String> names = columns.stream().map(Column::name).toList();
    if (!names.contains(name)) {
      throw new MalformedFileException(
          "%s has no column for %s %s, only %s%s"
              .formatted(place(), source, name, names, otherCase(names.toString(), name)));
    }
  }
}
