package dev.partita.backup.archive;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Merges sorted rows, and drops the duplicates that a retried upload leaves. */
public final class MergedRows implements Rows {
  private record Head(Row row, Rows rest) {}

  private final PriorityQueue<Head> heads =
      new PriorityQueue<>(Comparator.comparing(Head::row, Row.ORDER));

  /**
   * Merges a base and changes.
   *
   * @param base consecutive runs; may be empty
   */
  public MergedRows(ArchiveFiles archive, List<Run> base, List<Run> changes) throws IOException {
    advance(new RunReader(archive, archive.keys(base)));
    for (Run run : changes) {
      advance(new RunReader(archive, archive.keys(List.of(run))));
    }
  }

  private void advance(Rows rows) throws IOException {
    Row row = rows.next();
    if (row != null) {
      heads.add(new Head(row, rows));
    }
  }

  /** The next row without consuming it; null at the end. */
  @Nullable Row peek() {
    Head head = heads.peek();
    return head == null ? null : head.row;
  }

  @Override
  public @Nullable Row next() throws IOException {
    Row row = peek();
    while (row != null && !heads.isEmpty() && Row.ORDER.compare(heads.element().row, row) == 0) {
      Head head = heads.remove();
      row = head.row.oldImage() != null ? head.row : row;
      advance(head.rest);
    }
    return row;
  }
}
