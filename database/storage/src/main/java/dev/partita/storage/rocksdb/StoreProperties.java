package dev.partita.storage.rocksdb;

import dev.partita.storage.KeyRangeSize;
import dev.partita.storage.StoreStatistics;
import java.util.List;
import java.util.Objects;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Range;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/** Reads RocksDB's figures about a store. The caller holds a lease. */
final class StoreProperties {
  static final String PENDING_COMPACTION_BYTES = "rocksdb.estimate-pending-compaction-bytes";

  private StoreProperties() {}

  static KeyRangeSize approximateSize(
      RocksDB database, ColumnFamilyHandle family, byte[] startInclusive, byte[] endExclusive)
      throws RocksDBException {
    try (Slice start = new Slice(startInclusive);
        Slice end = new Slice(endExclusive)) {
      Range range = new Range(start, end);
      long fileBytes =
          database
              .getApproximateSizes(family, List.of(range), SizeApproximationFlag.INCLUDE_FILES)[0];
      var buffered = database.getApproximateMemTableStats(family, range);
      long allFileBytes = database.getLongProperty(family, "rocksdb.total-sst-files-size");
      long allKeys = database.getLongProperty(family, "rocksdb.estimate-num-keys");
      long fileKeys = allFileBytes == 0 ? 0 : (long) ((double) fileBytes / allFileBytes * allKeys);
      return new KeyRangeSize(fileBytes + buffered.size, fileKeys + buffered.count);
    }
  }

  static StoreStatistics.Stall stall(RocksDB database) throws RocksDBException {
    if (database.getLongProperty("rocksdb.is-write-stopped") != 0) {
      return StoreStatistics.Stall.STOPPED;
    }
    return database.getLongProperty("rocksdb.actual-delayed-write-rate") != 0
        ? StoreStatistics.Stall.DELAYED
        : StoreStatistics.Stall.NONE;
  }

  static StoreStatistics.Background background(RocksDB database, WrittenFiles written)
      throws RocksDBException {
    String stallMicros =
        database.getMapProperty("rocksdb.dbstats").get("db.user_write_stall_micros");
    return new StoreStatistics.Background(
        written.flushBytes.sum(),
        written.compactionBytes.sum(),
        pendingCompactionBytes(database),
        Long.parseLong(Objects.requireNonNull(stallMicros)));
  }

  static boolean isFlushing(RocksDB database) throws RocksDBException {
    return database.getAggregatedLongProperty("rocksdb.num-immutable-mem-table") > 0;
  }

  static int level0Files(RocksDB database, ColumnFamilyHandle family) throws RocksDBException {
    return Integer.parseInt(database.getProperty(family, "rocksdb.num-files-at-level0"));
  }

  static long pendingCompactionBytes(RocksDB database) throws RocksDBException {
    return database.getAggregatedLongProperty(PENDING_COMPACTION_BYTES);
  }
}
