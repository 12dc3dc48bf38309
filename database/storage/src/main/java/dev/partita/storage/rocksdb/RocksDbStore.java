package dev.partita.storage.rocksdb;

import dev.partita.base.Clock;
import dev.partita.base.Invariant;
import dev.partita.storage.CachedRead;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Direction;
import dev.partita.storage.Durability;
import dev.partita.storage.KeyRangeSize;
import dev.partita.storage.Snapshot;
import dev.partita.storage.StorageException;
import dev.partita.storage.StoreStatistics;
import dev.partita.storage.WritableStore;
import dev.partita.storage.WriteSet;
import dev.partita.storage.cache.StoreCache;
import dev.partita.storage.rocksdb.RocksDbCursor.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableDBOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of one replication group in one RocksDB directory.
 *
 * <p>Reads run on the caller's thread and may come from any number of threads; writes come from
 * one.
 */
public final class RocksDbStore implements WritableStore {
  private static final Logger LOGGER = LoggerFactory.getLogger(RocksDbStore.class);

  /**
   * With fewer bytes than this in write buffers, replaying the log is cheaper than flushing them.
   */
  private static final long FLUSH_AT_CLOSE_BYTES_MIN = 4L << 20;

  /** Keeps all data files open. */
  private static final int EVERY_FILE = -1;

  private static final int OPEN_FILES_MIN = 20;
  private static final long CLOSE_NANOS_MAX = 30_000_000_000L;

  /** Above every possible key, for ranges without an end. */
  static final byte[] ABOVE_EVERY_KEY = new byte[256];

  static {
    Arrays.fill(ABOVE_EVERY_KEY, (byte) 0xff);
  }

  private final Path directory;
  private final Durability durability;
  final Clock clock;
  private final SharedMemory memory;
  final StoreOptions options;
  private final RocksDB database;
  private final ColumnFamilyHandle[] families;
  private final UncompactedFamilies uncompacted;
  private final DamagedRanges damagedRanges;
  private final Leases leases;
  private final DeletedRanges deletedRanges;
  private final SmallFiles smallFiles;
  private final WritePressure pressure;
  private final LogPadding padding;
  private final StoreCache cache;
  final TombstoneRuns tombstones;
  final QueueHeads heads = new QueueHeads();
  private final SharedUpkeep.Member upkeep;
  private final AtomicLong writes = new AtomicLong();
  private final AtomicLong logBytes = new AtomicLong();
  private boolean closed;

  /** The parameters for opening a store. */
  record Opening(
      Path directory,
      Durability durability,
      SharedMemory memory,
      Clock clock,
      Consumer<DamagedFileException> damageListener) {}

  private RocksDbStore(
      Opening opening, StoreOptions options, RocksDB database, ColumnFamilyHandle[] families) {
    this.directory = opening.directory;
    this.durability = opening.durability;
    this.clock = opening.clock;
    this.memory = opening.memory;
    this.cache = memory.readCache().forStore();
    this.options = options;
    this.database = database;
    this.families = families;
    this.damagedRanges = new DamagedRanges(database::getLiveFilesMetaData, opening.damageListener);
    this.uncompacted = new UncompactedFamilies(directory, database, families, damagedRanges);
    this.leases = new Leases(directory.toString());
    this.deletedRanges = new DeletedRanges(directory, database, families, leases, uncompacted);
    this.tombstones =
        new TombstoneRuns(directory, database, families, leases, deletedRanges, heads, clock);
    this.smallFiles =
        new SmallFiles(
            directory, database, families, leases, deletedRanges, options.targetFileBytes());
    SpaceUpkeep space =
        new SpaceUpkeep(
            database, families, leases, deletedRanges, options, memory.upkeep().disk, writes::get);
    this.upkeep = memory.upkeep().add(database, families, options.deletion, space, leases, clock);
    this.pressure =
        new WritePressure(database, families, leases, uncompacted, memory, options.bufferBytes());
    this.padding = new LogPadding(directory);
    options.guard.opened(uncompacted);
    for (ColumnFamily family : ColumnFamily.values()) {
      // The records of write sets contain families as ids.
      Invariant.check(
          families[family.id()].getID() == family.id(),
          "RocksDB gave a column family another id",
          "id",
          family.id());
    }
  }

  /** Like the method below; damaged parts of data files are logged. */
  public static RocksDbStore open(
      Path directory, Durability durability, SharedMemory memory, Clock clock) {
    return open(
        directory,
        durability,
        memory,
        clock,
        EVERY_FILE,
        damage -> LOGGER.error("{}", damage.getMessage()));
  }

  /**
   * Opens the store in {@code directory}, which a {@code DataDirectory} has locked; in an empty
   * directory, creates an empty store. Checks the write-ahead log first and cuts off a torn last
   * write. A store with damaged data files can be opened: reads of the damaged data throw.
   *
   * @param memory shared by the stores of the node; close it after them
   * @param openFilesMax how many data files are kept open, at least 20; RocksDB reserves 10 of them
   *     for other files
   * @param damageListener receives each damaged part of a data file once, when it is found, on the
   *     thread that found it. It must not read from the store
   * @throws DamagedFileException if a log or one of RocksDB's own records is damaged
   * @throws StorageException if it cannot be opened for another reason
   */
  public static RocksDbStore open(
      Path directory,
      Durability durability,
      SharedMemory memory,
      Clock clock,
      int openFilesMax,
      Consumer<DamagedFileException> damageListener) {
    LogFileCheck.checkStore(directory);
    if (hasWriteAheadLog(durability)) {
      MissingLog.check(directory);
    }
    Opening opening = new Opening(directory, durability, memory, clock, damageListener);
    StoreOptions options = new StoreOptions(directory, durability, memory, openFilesMax);
    try {
      return open(opening, options);
    } catch (RocksDBException e) {
      StorageException refusal = RocksDbErrors.translate(directory, e);
      RocksDbStore damaged =
          refusal instanceof DamagedFileException ? openDamaged(opening, options) : null;
      if (damaged == null) {
        options.close();
        throw refusal;
      }
      return damaged;
    }
  }

  /**
   * Opens the store despite damaged data files; null if these were not the reason for the failure.
   */
  private static @Nullable RocksDbStore openDamaged(Opening opening, StoreOptions options) {
    options.tolerateDamage();
    try {
      RocksDbStore store = open(opening, options);
      options.failures.start(store.database);
      store.uncompacted.addUnreadable();
      return store;
    } catch (RocksDBException stillRefused) {
      LOGGER.debug("store {} is damaged further", opening.directory, stillRefused);
      return null;
    }
  }

  static RocksDbStore open(Opening opening, StoreOptions options) throws RocksDBException {
    List<ColumnFamilyHandle> handles = new ArrayList<>();
    RocksDB database =
        RocksDB.open(
            options.database, opening.directory.toString(), options.descriptors(), handles);
    return new RocksDbStore(opening, options, database, handles.toArray(new ColumnFamilyHandle[0]));
  }

  /** The exception for a failed read, with the keys that cannot be read. */
  StorageException unreadable(ColumnFamily family, RocksDBException failure) {
    StorageException translated = RocksDbErrors.translateRead(directory, failure);
    return translated instanceof DamagedFileException damage
        ? damagedRanges.locate(family, uncompacted.named(family, damage))
        : translated;
  }

  @Override
  public byte @Nullable [] get(ColumnFamily family, byte[] key) {
    return get(family, options.read, key);
  }

  byte @Nullable [] get(ColumnFamily family, ReadOptions read, byte[] key) {
    int lease = leases.enter();
    try {
      return database.get(families[family.id()], read, key);
    } catch (RocksDBException e) {
      throw unreadable(family, e);
    } finally {
      leases.exit(lease);
    }
  }

  @Override
  public CachedRead getCached(ColumnFamily family, byte[] key) {
    int lease = leases.enter();
    try {
      // Not keyMayExist: it reports damaged keys as absent.
      byte[] value = database.get(families[family.id()], options.readCached, key);
      return value == null ? CachedRead.ABSENT : new CachedRead.Found(value);
    } catch (RocksDBException e) {
      if (RocksDbErrors.isIncomplete(e)) {
        return CachedRead.NOT_CACHED;
      }
      throw unreadable(family, e);
    } finally {
      leases.exit(lease);
    }
  }

  @Override
  public List<byte @Nullable []> multiGet(ColumnFamily family, List<byte[]> keys) {
    return multiGet(family, options.read, keys);
  }

  List<byte @Nullable []> multiGet(ColumnFamily family, ReadOptions read, List<byte[]> keys) {
    int lease = leases.enter();
    try {
      return new MultiGet(database, families[family.id()], read).read(keys);
    } catch (RocksDBException e) {
      throw unreadable(family, e);
    } finally {
      leases.exit(lease);
    }
  }

  @Override
  public Cursor cursor(
      ColumnFamily family, byte[] startInclusive, byte[] endExclusive, Direction direction) {
    View present = new View(/* snapshot= */ null, heads.view(), /* fillsCache= */ true);
    return cursor(family, startInclusive, endExclusive, direction, present);
  }

  Cursor cursor(ColumnFamily family, byte[] start, byte[] end, Direction direction, View view) {
    int lease = leases.enter();
    return new RocksDbCursor(
        this, database, family, families[family.id()], start, end, direction, view, leases, lease);
  }

  @Override
  public StoreCache cache() {
    return cache;
  }

  @Override
  public Snapshot snapshot() {
    return new RocksDbSnapshot(this, database, leases, leases.enter());
  }

  @Override
  public KeyRangeSize approximateSize(
      ColumnFamily family, byte[] startInclusive, byte[] endExclusive) {
    int lease = leases.enter();
    try {
      byte[] end = endExclusive.length == 0 ? ABOVE_EVERY_KEY : endExclusive;
      return StoreProperties.approximateSize(database, families[family.id()], startInclusive, end);
    } catch (RocksDBException e) {
      throw RocksDbErrors.translate(directory, e);
    } finally {
      leases.exit(lease);
    }
  }

  @Override
  public long liveDataBytes() {
    int lease = leases.enter();
    try {
      return database.getAggregatedLongProperty("rocksdb.estimate-live-data-size");
    } catch (RocksDBException e) {
      throw RocksDbErrors.translate(directory, e);
    } finally {
      leases.exit(lease);
    }
  }

  @Override
  public void flush() {
    int lease = leases.enter();
    try {
      upkeep.flush();
    } catch (RocksDBException e) {
      throw RocksDbErrors.translate(directory, options.failures.failed(e));
    } finally {
      leases.exit(lease);
    }
  }

  /** Changes how many data files are kept open. Does nothing if the store is closed. */
  public synchronized void limitOpenFiles(int openFilesMax) {
    if (!closed) {
      try {
        database.setDBOptions(
            MutableDBOptions.builder()
                .setMaxOpenFiles(Math.max(OPEN_FILES_MIN, openFilesMax))
                .build());
      } catch (RocksDBException e) {
        LOGGER.warn("store {}: failed to limit its open files: {}", directory, e.getMessage());
      }
    }
  }

  @Override
  public void reclaim(ColumnFamily family, byte[] startInclusive, byte[] endExclusive) {
    deletedRanges.add(family, startInclusive, endExclusive);
  }

  @Override
  public long reclaimCount() {
    return deletedRanges.fileDeletions();
  }

  @Override
  public void compact(ColumnFamily family, byte[] startInclusive, byte[] endExclusive) {
    deletedRanges.addReusable(family, startInclusive, endExclusive);
  }

  @Override
  public void checkpoint(Path target) {
    int lease = leases.enter();
    try {
      options.failures.checkWrites();
      StoreCheckpoint.create(database, directory, target);
    } catch (IOException e) {
      throw new StorageException("failed to create checkpoint " + target + ": " + e, e);
    } catch (RocksDBException e) {
      throw RocksDbErrors.translate(directory, e);
    } finally {
      leases.exit(lease);
    }
  }

  @Override
  public void verify(LongConsumer progress) {
    verifyAfter(0, (_, bytes) -> progress.accept(bytes));
  }

  @Override
  public void verifyAfter(long fileNumber, FileProgress progress) {
    new FileVerification(directory, database, leases, damagedRanges).run(fileNumber, progress);
  }

  @Override
  public void whenReadyForBulk(long bytes, boolean expectsClients, Runnable step) {
    pressure.whenReadyForBulk(bytes, expectsClients, clock, step);
  }

  @Override
  public StoreStatistics statistics() {
    int lease = leases.enter();
    try {
      long writeCount = writes.get();
      return new StoreStatistics(
          writeCount,
          durability == Durability.SYNC ? writeCount : 0,
          logBytes.get(),
          memory.usedBytes(),
          memory.bytesMax(),
          database.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables"),
          database.getAggregatedLongProperty("rocksdb.estimate-live-data-size"),
          StoreProperties.stall(database),
          damagedRanges.fileCount(),
          StoreProperties.background(database, options.written));
    } catch (RocksDBException e) {
      throw RocksDbErrors.translate(directory, e);
    } finally {
      leases.exit(lease);
    }
  }

  @Override
  public void write(WriteSet first, WriteSet second) {
    byte[] batch = WriteBatches.of(first, second);
    int lease = leases.enter();
    try (WriteBatch nativeBatch = new WriteBatch(batch)) {
      options.failures.checkWrites();
      heads.beginWrite(first, second);
      cache.beginWrite(first, second);
      database.write(options.write, nativeBatch);
      writes.incrementAndGet();
      upkeep.wrote(batch.length);
      smallFiles.wrote(batch.length);
      logBytes.addAndGet(hasWriteAheadLog(durability) ? batch.length : 0);
      if (durability == Durability.SYNC) {
        padding.wrote(batch.length);
      }
    } catch (RocksDBException e) {
      throw RocksDbErrors.translate(directory, options.failures.failed(e));
    } finally {
      heads.endWrite();
      cache.endWrite();
      leases.exit(lease);
    }
  }

  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    cache.close();
    upkeep.remove();
    deletedRanges.cancel();
    options.space.cancel();
    leases.drain(clock, CLOSE_NANOS_MAX);
    closed = true;
    deletedRanges.close();
    uncompacted.close();
    try {
      settle();
    } catch (RocksDBException | IOException e) {
      // All acknowledged writes are in a log; the next start replays it.
      LOGGER.warn("store {} was not flushed at close: {}", directory, e.getMessage());
    }
    options.failures.stop();
    for (ColumnFamilyHandle family : families) {
      family.close();
    }
    database.close();
    options.close();
  }

  /** Makes the next start fast, and makes writes without fsync durable. */
  private void settle() throws RocksDBException, IOException {
    if (durability == Durability.NONE) {
      return;
    }
    if (durability == Durability.LOGGED
        || MissingLog.isMissing(directory)
        || database.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables")
            > FLUSH_AT_CLOSE_BYTES_MIN) {
      upkeep.flush();
    } else {
      database.syncWal();
    }
  }

  private static boolean hasWriteAheadLog(Durability durability) {
    return durability == Durability.SYNC || durability == Durability.ASYNC;
  }
}
