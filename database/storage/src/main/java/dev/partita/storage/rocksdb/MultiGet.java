package dev.partita.storage.rocksdb;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads several keys. Adjacent keys, such as those of a backfill, are read with one iterator.
 *
 * <p>RocksDB's {@code multiGetAsList} is not used, because it reports damaged keys as absent.
 */
record MultiGet(RocksDB database, ColumnFamilyHandle family, ReadOptions options) {
  /** A seek uses no Bloom filter, so it costs as much as several point reads. */
  private static final int RUN_KEYS_MIN = 16;

  /** The tombstones and old versions that one step of the iterator may skip. */
  private static final int SKIPPED_KEYS_MAX = 16;

  List<byte @Nullable []> read(List<byte[]> keys) throws RocksDBException {
    List<byte @Nullable []> values = new ArrayList<>(keys.size());
    while (values.size() < keys.size()) {
      int start = values.size();
      int end = endOfAscendingRun(keys, start);
      values.add(database.get(family, options, keys.get(start)));
      // Ascending keys that are absent are usually appended items.
      if (end - start >= RUN_KEYS_MIN && values.getLast() != null) {
        addWhileAdjacent(keys.subList(start + 1, end), values);
      }
      while (values.size() < end) {
        values.add(database.get(family, options, keys.get(values.size())));
      }
    }
    return values;
  }

  private static int endOfAscendingRun(List<byte[]> keys, int start) {
    int end = start + 1;
    while (end < keys.size() && Arrays.compareUnsigned(keys.get(end - 1), keys.get(end)) < 0) {
      end++;
    }
    return end;
  }

  /** Also stops at an error. Only a point read reports a key as absent or damaged. */
  private void addWhileAdjacent(List<byte[]> keys, List<byte @Nullable []> values) {
    try (ReadOptions limited = new ReadOptions(options);
        RocksIterator iterator =
            database.newIterator(family, limited.setMaxSkippableInternalKeys(SKIPPED_KEYS_MAX))) {
      iterator.seek(keys.getFirst());
      for (int index = 0; index < keys.size(); index++) {
        if (index > 0) {
          iterator.next();
        }
        if (!iterator.isValid() || !Arrays.equals(iterator.key(), keys.get(index))) {
          return;
        }
        values.add(iterator.value());
      }
    }
  }
}
