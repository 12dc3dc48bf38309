package dev.partita.migrate.remote;

import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
import dev.partita.migrate.state.Selection;
import dev.partita.migrate.state.StateFile;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Hands out the segments of a parallel scan and tracks their cursors. Thread-safe. */
public final class ScanProgress {
  private static final long SEGMENT_BYTES = 2L << 30;
  private static final long SEGMENTS_MAX = 1_000_000;

  private final @Nullable StateFile<Position> file;
  private final boolean storesKeys;
  private final Map<String, Cursor> open;
  private final Deque<String> resumable;
  private final long total;
  private final long wanted;
  private long next;
  private long finishedItems;

  /**
   * Where a segment continues.
   *
   * @param key the last evaluated key in JSON; empty at the beginning
   */
  public record Cursor(long segment, String key, long items) {}

  /**
   * Of {@code total} segments, the first {@code wanted} are read; those before {@code next} began.
   */
  private record Position(
      @Name("Segments") long total, long wanted, long next, long finishedItems, List<Cursor> open)
      implements JsonRecord {}

  private ScanProgress(Position position, @Nullable StateFile<Position> file, boolean storesKeys) {
    this.file = file;
    this.storesKeys = storesKeys;
    total = position.total;
    wanted = position.wanted;
    next = position.next;
    finishedItems = position.finishedItems;
    open = new LinkedHashMap<>();
    position.open.forEach(cursor -> open.put(Long.toString(cursor.segment), cursor));
    resumable = new ArrayDeque<>(open.keySet());
  }

  /** A scan of a whole table that is not stored. */
  public static ScanProgress inMemory(TableShape table, int parallel) {
    return new ScanProgress(beginning(table, parallel, Selection.WHOLE), null, true);
  }

  /**
   * Stores the beginning of a scan. A sample is some segments, which hold whole item collections.
   */
  public static void create(Path file, TableShape table, int parallel, long sample)
      throws IOException, InterruptedException {
    new StateFile<>(file, Position.class).write(beginning(table, parallel, sample));
  }

  /** Stores the beginning of a copy that has this many parts. */
  public static void create(Path file, long parts) throws IOException, InterruptedException {
    new StateFile<>(file, Position.class).write(new Position(parts, parts, 0, 0, List.of()));
  }

  /**
   * Continues a stored scan.
   *
   * @param storesKeys if not, unfinished segments begin again after a restart
   */
  public static ScanProgress open(Path path, boolean storesKeys) throws IOException {
    StateFile<Position> file = new StateFile<>(path, Position.class);
    return new ScanProgress(file.read(), file, storesKeys);
  }

  private static Position beginning(TableShape table, int parallel, long sample) {
    long divisor =
        BigInteger.valueOf(sample).gcd(BigInteger.valueOf(Selection.WHOLE)).longValueExact();
    long wanted = sample / divisor;
    long total = Selection.WHOLE / divisor;
    long factor =
        Math.max(
            Math.ceilDiv(parallel, wanted), Math.ceilDiv(table.bytes(), SEGMENT_BYTES * total));
    factor = Math.min(factor, SEGMENTS_MAX / total);
    return new Position(total * factor, wanted * factor, 0, 0, List.of());
  }

  /** The number of segments. */
  public long total() {
    return total;
  }

  /** The next segment to read; null if all are taken. */
  public synchronized @Nullable Cursor claim() {
    if (!resumable.isEmpty()) {
      return open.get(resumable.removeFirst());
    }
    if (next == wanted) {
      return null;
    }
    Cursor cursor = new Cursor(next++, "", 0);
    open.put(Long.toString(cursor.segment), cursor);
    return cursor;
  }

  /** Records a processed page. An empty key ends the segment. */
  public synchronized void advance(Cursor cursor) throws IOException, InterruptedException {
    if (cursor.key.isEmpty()) {
      open.remove(Long.toString(cursor.segment));
      finishedItems += cursor.items;
    } else {
      open.put(Long.toString(cursor.segment), cursor);
    }
    if (file != null) {
      List<Cursor> stored =
          open.values().stream()
              .map(each -> storesKeys ? each : new Cursor(each.segment, "", 0))
              .toList();
      file.write(new Position(total, wanted, next, finishedItems, stored));
    }
  }

  /** The number of items in processed pages. */
  public synchronized long items() {
    return finishedItems + open.values().stream().mapToLong(Cursor::items).sum();
  }

  /** Whether all segments are processed. */
  public synchronized boolean isDone() {
    return next == wanted && open.isEmpty();
  }
}
