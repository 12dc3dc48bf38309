package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.rocksdb.DeletedRanges.DeletedRange;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adapts a store to the free space: keeps its {@link LevelShape} within it, and on a full disk
 * frees the space of deleted and overwritten keys. RocksDB flushes and compacts only in response to
 * writes, and a full disk admits too few.
 *
 * <p>A pass compacts everything into the last level, which costs nothing where that is done
 * already. It proceeds in slices, so that space returns early and deleted tables do not wait for
 * it.
 */
final class SpaceUpkeep {
  private static final Logger LOGGER = LoggerFactory.getLogger(SpaceUpkeep.class);
  private static final byte[] FIRST_KEY = {};

  private final RocksDB database;
  private final ColumnFamilyHandle[] families;
  private final Leases leases;
  private final DeletedRanges compactions;
  private final StoreOptions options;
  private final DiskSpace disk;
  private final LongSupplier writes;

  // Confined to the thread that updates.
  private long roomBytes;
  private LevelShape shape;

  private volatile boolean isPassing;

  /** The count of writes when the last pass began; -1 if one is due anyway. */
  private volatile long passedWrites = -1;

  SpaceUpkeep(
      RocksDB database,
      ColumnFamilyHandle[] families,
      Leases leases,
      DeletedRanges compactions,
      StoreOptions options,
      DiskSpace disk,
      LongSupplier writes) {
    this.database = database;
    this.families = families;
    this.leases = leases;
    this.compactions = compactions;
    this.options = options;
    this.disk = disk;
    this.writes = writes;
    this.roomBytes = LevelShape.roomBytes(disk);
    this.shape = options.initialShape;
  }

  /** The caller holds a lease. */
  void update(long presentRoomBytes, boolean isFull) {
    // A running compaction alone can halve the room.
    if (presentRoomBytes < roomBytes || presentRoomBytes / 2 > roomBytes) {
      roomBytes = presentRoomBytes;
    }
    LevelShape wanted = options.largestShape.within(roomBytes, isFull);
    if (!wanted.equals(shape)) {
      shape = wanted;
      applyShape();
    }
    if (isFull && !isPassing && passedWrites != writes.getAsLong()) {
      isPassing = true;
      passedWrites = writes.getAsLong();
      compactions.thread().execute(() -> step(0, FIRST_KEY));
    }
  }

  private void applyShape() {
    for (ColumnFamily family : ColumnFamily.values()) {
      MutableColumnFamilyOptions changes =
          MutableColumnFamilyOptions.builder()
              .setWriteBufferSize(shape.bufferBytes())
              .setLevel0FileNumCompactionTrigger(shape.level0Files(family))
              .setMaxBytesForLevelBase(shape.baseLevelBytes(family))
              .setLevel0SlowdownWritesTrigger(shape.slowdownFiles())
              .setLevel0StopWritesTrigger(shape.stopFiles())
              .build();
      try {
        database.setOptions(families[family.id()], changes);
      } catch (RocksDBException e) {
        // They apply even so, and RocksDB's file of options is never read.
        LOGGER.debug("store {}: failed to record options: {}", database.getName(), e.getMessage());
      }
    }
  }

  /** Compacts the slice that begins at {@code start}. */
  private void step(int ordinal, byte[] start) {
    ColumnFamily[] all = ColumnFamily.values();
    if (ordinal == all.length) {
      isPassing = false;
      return;
    }
    if (!disk.hasRoomForUpkeep()) {
      passedWrites = -1;
      isPassing = false;
      return;
    }
    int lease;
    try {
      lease = leases.enter();
    } catch (StoreClosedException closing) {
      return;
    }
    try {
      byte[] end = sliceEnd(all[ordinal], start);
      compactions.compactUnlessDamaged(new DeletedRange(all[ordinal], start, end));
      boolean isLast = Arrays.equals(end, RocksDbStore.ABOVE_EVERY_KEY);
      compactions
          .thread()
          .execute(() -> step(isLast ? ordinal + 1 : ordinal, isLast ? FIRST_KEY : end));
    } catch (RocksDBException e) {
      if (!RocksDbErrors.isIncomplete(e)) {
        LOGGER.info("store {}: failed to free space: {}", database.getName(), e.getMessage());
      }
      passedWrites = -1;
      var _ =
          compactions
              .thread()
              .schedule(() -> isPassing = false, DeletedRanges.RETRY_MILLIS, TimeUnit.MILLISECONDS);
    } finally {
      leases.exit(lease);
    }
  }

  /** A slice covers about as many bytes of the last level as the reserve has. */
  private byte[] sliceEnd(ColumnFamily family, byte[] start) {
    long bytes = 0;
    for (SstFileMetaData file :
        database.getColumnFamilyMetaData(families[family.id()]).levels().getLast().files()) {
      if (Arrays.compareUnsigned(file.largestKey(), start) > 0) {
        bytes += file.size();
        if (bytes >= disk.watermarkBytes()) {
          return file.largestKey();
        }
      }
    }
    return RocksDbStore.ABOVE_EVERY_KEY;
  }
}
