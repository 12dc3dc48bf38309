package dev.partita.cli.text;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/** Puts rows of cells under each other. */
public final class Columns {
  private static final String GAP = "  ";

  private Columns() {}

  /**
   * One line for each row.
   *
   * @param rows all with as many cells
   * @param right the columns, from 0, whose cells end below each other
   */
  public static String of(List<List<String>> rows, Set<Integer> right) {
    int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
    for (List<String> row : rows) {
      Arrays.setAll(widths, column -> Math.max(widths[column], TextWidth.of(row.get(column))));
    }
    StringBuilder text = new StringBuilder();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        int width = widths[column];
        line.append(TextWidth.padded(row.get(column), width, right.contains(column))).append(GAP);
      }
      text.append(line.toString().stripTrailing()).append('\n');
    }
    return text.toString();
  }
}
