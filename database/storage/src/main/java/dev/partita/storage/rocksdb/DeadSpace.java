package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.format.KeyRange;
import dev.partita.storage.rocksdb.DeletedRanges.DeletedRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LevelMetaData;
import org.rocksdb.Range;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.TableProperties;

/**
 * Finds key ranges that take up space although they have no live keys. The caller holds a lease.
 */
final class DeadSpace {
  /** Smaller ranges are left to regular compactions. */
  private static final long BYTES_MIN = 512 << 10;

  /** Table and partition ids are positive. */
  private static final byte[] END = {(byte) 0x80};

  private final RocksDB database;
  private final ColumnFamilyHandle[] families;

  DeadSpace(RocksDB database, ColumnFamilyHandle[] families) {
    this.database = database;
    this.families = families;
  }

  /**
   * The large gaps between the tables or partitions that have keys. Costs one seek for each of
   * those.
   */
  List<DeletedRange> find(ColumnFamily family) throws RocksDBException {
    int idBytes =
        switch (family) {
          case ITEMS, LOCAL_INDEX_ROWS -> Integer.BYTES;
          case CHANGES, EXPIRY -> Long.BYTES;
          case META, TRANSACTIONS -> 0;
        };
    List<DeletedRange> gaps = new ArrayList<>();
    byte[] start = {0};
    while (idBytes > 0 && isLarge(new DeletedRange(family, start, END))) {
      byte[] key = firstKey(new DeletedRange(family, start, END));
      byte[] id = key == null ? END : Arrays.copyOf(key, Math.min(idBytes, key.length));
      DeletedRange gap = new DeletedRange(family, start, id);
      if (isLarge(gap)) {
        gaps.add(gap);
      }
      start = KeyRange.prefixEnd(id);
    }
    return gaps;
  }

  /** The first live key of a range; null if it has none. */
  private byte @Nullable [] firstKey(DeletedRange range) throws RocksDBException {
    try (Slice end = new Slice(range.end());
        ReadOptions read = new ReadOptions().setFillCache(false).setIterateUpperBound(end);
        RocksIterator keys = database.newIterator(families[range.family().id()], read)) {
      keys.seek(range.start());
      keys.status();
      return keys.isValid() ? keys.key() : null;
    }
  }

  /**
   * Whether deleting the files within a range could delete a range tombstone. The keys that it
   * covers in files that reach beyond the range would then reappear, on this replica alone. RocksDB
   * deletes no file of level 0, but a running compaction may move a tombstone from there.
   */
  boolean dependsOnInnerTombstones(DeletedRange range) {
    ColumnFamilyHandle family = families[range.family().id()];
    Map<String, TableProperties> properties;
    try {
      // Not getPropertiesOfTablesInRange: its Java binding returns an array instead of the map.
      properties = database.getPropertiesOfAllTables(family);
    } catch (RocksDBException damaged) {
      return false; // No compaction can remove a damaged file.
    }
    for (LevelMetaData level : database.getColumnFamilyMetaData(family).levels()) {
      for (SstFileMetaData file : level.files()) {
        TableProperties table = properties.get(Path.of(file.path(), file.fileName()).toString());
        if (table != null
            && table.getNumRangeDeletions() > 0
            && (file.beingCompacted() || (level.level() > 0 && isWithin(file, range)))) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isWithin(SstFileMetaData file, DeletedRange range) {
    return Arrays.compareUnsigned(file.smallestKey(), range.start()) >= 0
        && Arrays.compareUnsigned(file.largestKey(), range.end()) <= 0;
  }

  /** Whether a range takes up enough space to be worth a compaction. */
  boolean isLarge(DeletedRange range) {
    if (Arrays.compareUnsigned(range.start(), range.end()) >= 0) {
      return false;
    }
    try (Slice start = new Slice(range.start());
        Slice end = new Slice(range.end())) {
      long[] bytes =
          database.getApproximateSizes(
              families[range.family().id()],
              List.of(new Range(start, end)),
              SizeApproximationFlag.INCLUDE_FILES,
              SizeApproximationFlag.INCLUDE_MEMTABLES);
      return bytes[0] >= BYTES_MIN;
    }
  }
}
