package dev.partita.engine.group;

import dev.partita.engine.change.ChangeRecord;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreReader;
import java.util.ArrayList;
import java.util.List;

/**
 * A record of a change log with its sequence.
 *
 * @param recordBytes the size of the record as it is stored
 */
public record LoggedChange(long sequence, ChangeRecord record, int recordBytes) {
  /**
   * Reads a partition's change log from a sequence on, until {@code recordsMax} records or {@code
   * bytesMax} bytes are read or the log ends.
   */
  static List<LoggedChange> read(
      StoreReader store, PartitionId partition, long firstSequence, int recordsMax, long bytesMax) {
    List<LoggedChange> changes = new ArrayList<>();
    long bytes = 0;
    try (Cursor cursor =
        store.cursor(
            ColumnFamily.CHANGES,
            GroupKeys.change(partition, firstSequence),
            GroupKeys.afterPartition(partition),
            Direction.FORWARD)) {
      while (cursor.isValid() && changes.size() < recordsMax && bytes < bytesMax) {
        byte[] key = cursor.key();
        byte[] value = cursor.value();
        bytes += value.length;
        changes.add(
            new LoggedChange(
                GroupKeys.changeSequence(key), ChangeRecord.decode(key, value), value.length));
        cursor.next();
      }
    }
    return changes;
  }
}
