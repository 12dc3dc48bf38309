package dev.partita.backup.archiver;

import dev.partita.backup.archive.Row;
import dev.partita.backup.archive.Run;
import dev.partita.backup.archive.RunWriter;
import dev.partita.backup.archive.Timeline;
import dev.partita.backup.parts.HashRange;
import dev.partita.backup.pool.HeapBudget;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.Item;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Writes a base in slices, and stores its position after each. */
final class BaseScan {
  private static final long SLICE_BYTES = 8L * RunWriter.FILE_BYTES;

  private final ArchiveWriter writer;
  private final TableFeed feed;
  private final Timeline.Scan resumed;
  private final RunWriter part;
  private byte @Nullable [] next;

  /** Starts a base, or continues the stored one in a new run. */
  BaseScan(ArchiveWriter writer, TableFeed feed, Timeline timeline) {
    this.writer = writer;
    this.feed = feed;
    this.resumed = Objects.requireNonNullElse(timeline.scan(), first(timeline));
    this.part = new RunWriter(writer.files());
    this.next = resumed.next();
  }

  /** A new scan. */
  static Timeline.Scan first(Timeline timeline) {
    // The first base needs all changes, to undo those after the earliest time.
    return new Timeline.Scan(timeline.bases().isEmpty() ? 0 : timeline.closed(), List.of(), null);
  }

  /** Adds a slice of a range to a run. Returns the next key; null at the end of the range. */
  static byte @Nullable [] slice(
      TableFeed feed, byte @Nullable [] from, HashRange range, RunWriter run, HeapBudget.Share heap)
      throws IOException {
    TableDescriptor table = feed.table();
    byte[] next = from;
    long bytes = 0;
    do {
      TableFeed.Page page = feed.scan(next);
      for (Item item : page.items()) {
        byte[] key = ItemKeys.ofItem(table, item);
        if (!range.endsBefore(key)) {
          run.add(new Row(key, item));
          bytes += item.retainedBytes();
        }
      }
      next = page.next();
      if (next != null && range.endsBefore(next)) {
        next = null;
      }
    } while (next != null && bytes < SLICE_BYTES);
    heap.shrinkTo(bytes);
    return next;
  }

  /** Scans one slice; true when the base is complete. After a failure, create a new scan. */
  boolean advance(HeapBudget.Share heap) throws IOException {
    next = slice(feed, next, HashRange.ALL, part, heap);
    List<Run> parts = new ArrayList<>(resumed.parts());
    parts.add(part.flush());
    heap.shrinkTo(0);
    if (next != null) {
      Timeline.Scan progress = new Timeline.Scan(resumed.start(), parts, next);
      writer.change(timeline -> timeline.with(progress));
      return false;
    }
    Timeline.Base base = new Timeline.Base(resumed.start(), feed.cut(), parts);
    writer.change(timeline -> timeline.with(base));
    return true;
  }
}
