package dev.partita.backup.archive;

import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.parts.HashRange;
import dev.partita.model.Item;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a table at a time, or its net changes between two times, in bounded memory. */
public final class TableHistory implements Rows {
  private final ArchiveFiles archive;
  private final Timeline.Base base;
  private final List<Run> changes;
  private final long from;
  private final long to;
  private final Predicate<Row> wanted;

  /** Null for the whole table. */
  private final @Nullable HashRange range;

  /** Null until the first row is read. */
  private @Nullable MergedRows merged;

  private TableHistory(
      ArchiveFiles archive,
      Timeline timeline,
      long from,
      long to,
      Predicate<Row> wanted,
      @Nullable HashRange range)
      throws IOException {
    this.archive = archive;
    this.base = timeline.baseFor(from);
    this.changes = changes(timeline, base, to);
    this.from = from;
    this.to = to;
    this.wanted = wanted;
    this.range = range;
    if (range == null) {
      // The coordinator of a divided job lists the archive once for all its ranges.
      archive.checkPresent(runs(timeline, from, to));
    }
  }

  private static List<Run> changes(Timeline timeline, Timeline.Base base, long to) {
    return timeline.changesBetween(base.start(), Math.max(to, base.end()));
  }

  /** The runs that a reader of a period needs. */
  static List<Run> runs(Timeline timeline, long from, long to) {
    Timeline.Base base = timeline.baseFor(from);
    return Stream.concat(base.parts().stream(), changes(timeline, base, to).stream()).toList();
  }

  /** The items as of a covered time, as new images. */
  public static Rows at(ArchiveFiles archive, Timeline timeline, long time) throws IOException {
    return at(archive, timeline, time, (HashRange) null);
  }

  /** The same up to the end of a range. */
  static Rows at(ArchiveFiles archive, Timeline timeline, long time, @Nullable HashRange range)
      throws IOException {
    return new TableHistory(archive, timeline, time, time, row -> row.newImage() != null, range);
  }

  /** The same for the keys after that of a row. */
  static Rows at(ArchiveFiles archive, Timeline timeline, long time, byte[] after)
      throws IOException {
    return at(archive, timeline, time).after(after);
  }

  /**
   * One row for each item that changed after {@code from} and at or before {@code to}: its images
   * at both times, and the time of its last change. Items absent at both times are left out.
   */
  public static Rows between(ArchiveFiles archive, Timeline timeline, long from, long to)
      throws IOException {
    return between(archive, timeline, from, to, null);
  }

  /** The same up to the end of a range. */
  static Rows between(
      ArchiveFiles archive, Timeline timeline, long from, long to, @Nullable HashRange range)
      throws IOException {
    return new TableHistory(
        archive,
        timeline,
        from,
        to,
        row -> row.time() > from && (row.existed() || row.newImage() != null),
        range);
  }

  /** Does not read the files before the key. */
  @Override
  public Rows after(byte[] key) throws IOException {
    merged = open(key);
    return this;
  }

  private MergedRows open(byte @Nullable [] after) throws IOException {
    return new MergedRows(archive, base.parts(), changes, after, MergedRows.MEMORY_BYTES);
  }

  @Override
  public @Nullable Row next() throws IOException {
    MergedRows rows = merged == null ? open(null) : merged;
    merged = rows;
    for (Row first = rows.peek(); first != null; first = rows.peek()) {
      if (range != null && range.endsBefore(first.key())) {
        return null;
      }
      Row folded = fold(rows, first.key());
      if (wanted.test(folded)) {
        return folded;
      }
    }
    return null;
  }

  /** Consumes the rows of one key: that of the base first, then its changes by time. */
  private Row fold(MergedRows rows, byte[] key) throws IOException {
    Item before = null;
    Row last = null;
    boolean settled = false;
    for (Row head = rows.peek();
        head != null && Arrays.equals(head.key(), key);
        head = rows.peek()) {
      Row row = Objects.requireNonNull(rows.next());
      if (row.time() == 0) {
        before = row.newImage();
      } else if (row.time() > base.start()) {
        if (row.time() <= from) {
          before = row.newImage();
        } else if (!settled && row.time() <= base.end()) {
          before = undo(row);
        }
        settled = true;
        last = row.time() <= to ? row : last;
      }
    }
    return new Row(
        key,
        last == null ? 0 : last.time(),
        before != null,
        before,
        last == null ? before : last.newImage());
  }

  /** The item before a change that the scan may have seen. */
  private static @Nullable Item undo(Row change) throws PermanentFailure {
    if (change.existed() && change.oldImage() == null) {
      throw new PermanentFailure("the archive lacks the old image of a change during its scan");
    }
    return change.oldImage();
  }
}
