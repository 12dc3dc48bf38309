package dev.partita.cli.transfer.items;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Warns of CSV rows that look like a spreadsheet's totals. They are still items, because a table
 * may have a key such as {@code TOTAL}.
 */
final class TotalRows {
  private static final int WARNINGS_MAX = 10;
  private static final Pattern LABEL =
      Pattern.compile(
          "(?iU)((grand|sub)[ -]?)?(totals?|sum|summe|gesamt(summe|ergebnis)?|totale|totaal|suma"
              + "|somme|\u5408\u8A08|\u5408\u8BA1|\u0438\u0442\u043E\u0433\u043E)"
              + "( general| g\u00E9n\u00E9ral)? ?:?");
  private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,30}+([.,][0-9]{1,30}+)?+");

  private final ItemSink sink;

  /** NaN once a column has had text. */
  private final double[] sums;

  private final int[] counts;
  private final boolean[] wasEmpty;
  private int rows;
  private int warnings;

  /** The warning for the latest row, which holds only if no other follows. */
  private @Nullable String ifLast;

  TotalRows(int columns, ItemSink sink) {
    this.sink = sink;
    this.sums = new double[columns];
    this.counts = new int[columns];
    this.wasEmpty = new boolean[columns];
  }

  /** Examines a row that has become an item. */
  void add(List<String> row, Position position) {
    double[] numbers = new double[sums.length];
    String first = "";
    boolean isSum = false;
    boolean hasGap = false;
    for (int column = 0; column < sums.length; column++) {
      String cell = row.get(column).strip();
      first = first.isEmpty() ? cell : first;
      hasGap |= cell.isEmpty() && !wasEmpty[column];
      numbers[column] = Double.isNaN(sums[column]) ? Double.NaN : number(cell);
      isSum |=
          counts[column] > 1
              && numbers[column] != 0
              && Math.abs(numbers[column] - sums[column]) <= 1e-9 * Math.abs(sums[column]);
    }
    boolean isLabelled = rows > 0 && first.length() < 30 && LABEL.matcher(first).matches();
    ifLast = isLabelled || (isSum && hasGap) ? warning(first, position) : null;
    if (isLabelled && (isSum || hasGap)) {
      finish();
      return;
    }
    rows++;
    for (int column = 0; column < sums.length; column++) {
      boolean isEmpty = row.get(column).isBlank();
      sums[column] += numbers[column];
      counts[column] += isEmpty ? 0 : 1;
      wasEmpty[column] |= isEmpty;
    }
  }

  private static double number(String cell) {
    if (cell.isEmpty()) {
      return 0;
    }
    return NUMBER.matcher(cell).matches() ? Double.parseDouble(cell.replace(',', '.')) : Double.NaN;
  }

  private static String warning(String first, Position position) {
    return "warning: %s, which starts with %s, looks like a row of totals, but was read as an item"
        .formatted(position.text(), CsvCells.excerpt(first));
  }

  /** Call this after the last row. */
  void finish() {
    if (ifLast != null && warnings++ < WARNINGS_MAX) {
      sink.note(ifLast);
    }
    ifLast = null;
  }
}
