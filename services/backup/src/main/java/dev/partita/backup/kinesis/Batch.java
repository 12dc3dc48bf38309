package dev.partita.backup.kinesis;

import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.feed.ChangeReader;
import dev.partita.engine.group.LoggedChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The records of one PutRecords call. It lives for one step, within {@link DeliveryLimits}. */
final class Batch {
  static final int RECORDS_MAX = 500;
  private static final int BYTES_MAX = 2 << 20;

  interface Renderer {
    /** The record of a change; null to skip the change. */
    @Nullable KinesisRecord render(ChangeRecord change) throws IOException;
  }

  private final ChangeReader reader;
  private final BitSet settled;
  private final List<LoggedChange> page;
  private final List<KinesisRecord> records = new ArrayList<>();

  /** The index in the page of each record. */
  private final List<Integer> indexes = new ArrayList<>();

  /**
   * Reads the next changes that are not settled.
   *
   * @param settled the changes that need no delivery, by their distance from the reader's position.
   *     The batch updates it
   */
  Batch(ChangeReader reader, BitSet settled, int recordsMax, Renderer renderer) throws IOException {
    this.reader = reader;
    this.settled = settled;
    this.page = reader.peek(settled.cardinality() + recordsMax);
    long bytes = 0;
    for (int index = settled.nextClearBit(0);
        index < page.size() && records.size() < recordsMax;
        index = settled.nextClearBit(index + 1)) {
      ChangeRecord change = page.get(index).record();
      KinesisRecord record = change.kind().isVisible() ? renderer.render(change) : null;
      if (record == null) {
        settled.set(index);
        continue;
      }
      bytes += record.bytes();
      if (bytes > BYTES_MAX) {
        break;
      }
      records.add(record);
      indexes.add(index);
    }
  }

  List<KinesisRecord> records() {
    return records;
  }

  /** Notes that Kinesis has accepted the record at an index of {@link #records}. */
  void accept(int record) {
    settled.set(indexes.get(record));
  }

  /** Moves the reader to the first change that is not settled. */
  void advance() {
    int count = Math.min(settled.nextClearBit(0), page.size());
    BitSet rest = settled.get(count, Math.max(count, settled.length()));
    settled.clear();
    if (!page.isEmpty() && (count == 0 || reader.skipThrough(page.get(count - 1).sequence()))) {
      settled.or(rest);
    }
  }
}
