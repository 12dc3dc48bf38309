package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.Durability;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteOptions;

/**
 * All RocksDB options that a store sets, with their reasons, and the native objects that hold them.
 */
final class StoreOptions implements AutoCloseable {
  /**
   * Write buffers grow in steps of this size. Every column family of every group has one: with
   * RocksDB's default of 1 MiB, nearly empty buffers would use up a small limit.
   */
  private static final long ARENA_BLOCK_BYTES = 128 << 10;

  /** What fits in a write buffer before its first step. */
  private static final long ARENA_INLINE_BYTES = 4 << 10;

  private static final long LOG_LIMIT_BYTES_MIN = 64L << 20;

  /** About 10 bits for each key in a full write buffer of small items. */
  private static final double WRITE_BUFFER_FILTER_SHARE = 0.004;

  private static final long BASE_LEVEL_BYTES_MAX = 256L << 20;
  private static final int FILES_PER_BASE_LEVEL = 4;

  /**
   * Deletions may take half of the disk's reserve, and two compactions a quarter. Taking turns does
   * not make that one: the compaction that waits keeps the other's inputs from being deleted.
   */
  private static final int COMPACTIONS_PER_RESERVE = 8;

  private static final int FILES_PER_RESERVE = 4 * COMPACTIONS_PER_RESERVE;

  /** RocksDB's default. */
  private static final int FILES_PER_COMPACTION_MAX = 25;

  private static final int BLOCK_BYTES = 8 << 10;
  private static final double FILTER_BITS_PER_KEY = 10;

  /** RocksDB's default, unless there is a rate limiter. */
  private static final long DELAYED_BYTES_PER_SECOND = 16L << 20;

  /** An fsync of the log waits for whatever data files have sent to the disk before it. */
  private static final long BYTES_PER_SYNC = 128 << 10;

  private static final long INFO_LOG_BYTES_MAX = 1 << 20;
  private static final long INFO_LOGS_KEPT = 2;

  private final BloomFilter filter = new BloomFilter(FILTER_BITS_PER_KEY, false);
  private final ColumnFamilyOptions family = new ColumnFamilyOptions();

  /** For families whose keys are mostly read one by one. */
  private final ColumnFamilyOptions pointFamily;

  private final ColumnFamilyOptions items;

  final LevelShape largestShape;
  final LevelShape initialShape;
  final CompactionSpace.Listener space;
  final CompactionGuard guard;
  final FailureGuard failures = new FailureGuard();
  final WrittenFiles written = new WrittenFiles();
  final PacedDeletion deletion;
  final DBOptions database = new DBOptions();
  final ReadOptions read = new ReadOptions();
  final ReadOptions readCached = new ReadOptions().setReadTier(ReadTier.BLOCK_CACHE_TIER);
  final WriteOptions write = new WriteOptions();

  /**
   * @param openFilesMax how many data files are kept open; beyond that, the least recently used are
   *     closed
   */
  StoreOptions(Path directory, Durability durability, SharedMemory memory, int openFilesMax) {
    guard = new CompactionGuard(directory);
    deletion = new PacedDeletion(directory);
    space = memory.upkeep().compactions.new Listener();
    largestShape =
        LevelShape.largest(
            memory.familyBufferBytes(durability),
            Math.min(
                BASE_LEVEL_BYTES_MAX, 2 * LevelShape.LEVEL_0_FILES * memory.familyBufferBytes()));
    DiskSpace disk = memory.upkeep().disk;
    initialShape = largestShape.within(LevelShape.roomBytes(disk), !disk.admit(0));
    database
        .setMaxOpenFiles(openFilesMax)
        .setCreateIfMissing(true)
        .setCreateMissingColumnFamilies(true)
        .setParanoidChecks(true)
        .setListeners(List.of(space, guard, written))
        // The log ends at a write that was torn by a crash. LogFileCheck checks everything before
        // it, because RocksDB alone can mistake a damaged record for a torn one.
        .setWalRecoveryMode(WALRecoveryMode.TolerateCorruptedTailRecords)
        .setRecycleLogFileNum(0)
        .setMaxTotalWalSize(logBytesMax(largestShape.bufferBytes()))
        // META changes a little with every entry. Flushed separately, it would keep old logs alive.
        .setAtomicFlush(true)
        .setWriteBufferManager(memory.writeBuffers())
        .setMaxBackgroundJobs(memory.threads().jobsPerStore())
        .setRateLimiter(memory.upkeep().rate.limiter)
        .setSstFileManager(deletion.manager)
        .setDelayedWriteRate(DELAYED_BYTES_PER_SECOND)
        .setBytesPerSync(BYTES_PER_SYNC)
        .setWritableFileMaxBufferSize(BYTES_PER_SYNC)
        // A failed write or fsync is never retried.
        .setMaxBgErrorResumeCount(0)
        .setAvoidFlushDuringShutdown(true)
        .setSkipStatsUpdateOnDbOpen(true)
        .setStatsDumpPeriodSec(0)
        .setStatsPersistPeriodSec(0)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
        .setMaxLogFileSize(INFO_LOG_BYTES_MAX)
        .setKeepLogFileNum(INFO_LOGS_KEPT);
    family
        .setArenaBlockSize(ARENA_BLOCK_BYTES)
        .setCompressionType(CompressionType.LZ4_COMPRESSION)
        .setTableFormatConfig(tableFormat(memory));
    shapeLevels(disk.watermarkBytes());
    // Most of these keys are not in the write buffer, so a filter saves searching it.
    pointFamily =
        new ColumnFamilyOptions(family)
            .setMemtableWholeKeyFiltering(true)
            .setMemtablePrefixBloomSizeRatio(WRITE_BUFFER_FILTER_SHARE);
    items =
        new ColumnFamilyOptions(pointFamily)
            .setLevel0FileNumCompactionTrigger(initialShape.level0Files(ColumnFamily.ITEMS))
            .setMaxBytesForLevelBase(initialShape.baseLevelBytes(ColumnFamily.ITEMS));
    switch (durability) {
      case SYNC -> write.setSync(true);
      case ASYNC -> write.setSync(false);
      case LOGGED, NONE -> write.setDisableWAL(true);
    }
  }

  private BlockBasedTableConfig tableFormat(SharedMemory memory) {
    return new BlockBasedTableConfig()
        .setBlockCache(memory.blockCache())
        .setBlockSize(BLOCK_BYTES)
        .setFilterPolicy(filter)
        .setOptimizeFiltersForMemory(true)
        // Indexes and filters grow with the data. In the cache they are limited.
        .setCacheIndexAndFilterBlocks(true)
        .setCacheIndexAndFilterBlocksWithHighPriority(true)
        .setPinL0FilterAndIndexBlocksInCache(true)
        // A cache miss then reads 4 KiB instead of the whole index or filter of a file.
        .setIndexType(IndexType.kTwoLevelIndexSearch)
        .setPartitionFilters(true)
        .setPinTopLevelIndexAndFilter(true);
  }

  /**
   * Each compaction of level 0 rewrites the whole level below, so that level is sized by the write
   * buffers. Files double in size with each further level, so large stores need fewer descriptors.
   */
  private void shapeLevels(long reserveBytes) {
    long fileBytes =
        Math.min(
            reserveBytes / FILES_PER_RESERVE, largestShape.baseLevelBytes() / FILES_PER_BASE_LEVEL);
    family
        .setWriteBufferSize(initialShape.bufferBytes())
        .setLevel0FileNumCompactionTrigger(LevelShape.LEVEL_0_FILES)
        .setLevel0SlowdownWritesTrigger(initialShape.slowdownFiles())
        .setLevel0StopWritesTrigger(initialShape.stopFiles())
        .setMaxBytesForLevelBase(initialShape.baseLevelBytes())
        .setTargetFileSizeBase(fileBytes)
        .setTargetFileSizeMultiplier(2)
        // Files outlast the free space with which they were written, so this limit is constant.
        .setMaxCompactionBytes(
            Math.min(FILES_PER_COMPACTION_MAX * fileBytes, reserveBytes / COMPACTIONS_PER_RESERVE));
  }

  /** How much one column family may write before it is flushed. */
  long bufferBytes() {
    return largestShape.bufferBytes();
  }

  /** The size of the write-ahead log at which a store with such write buffers is flushed. */
  static long logBytesMax(long bufferBytes) {
    return Math.max(LOG_LIMIT_BYTES_MIN, 2 * bufferBytes);
  }

  /** The smallest size at which a compaction ends a file. */
  long targetFileBytes() {
    return family.targetFileSizeBase();
  }

  /** The memory that a write buffer with {@code usedBytes} has allocated. */
  static long allocatedBytes(long usedBytes) {
    return Math.ceilDiv(usedBytes - ARENA_INLINE_BYTES, ARENA_BLOCK_BYTES) * ARENA_BLOCK_BYTES;
  }

  /**
   * Lets a store open although data files cannot be read. RocksDB then no longer refuses writes
   * after a failed write or flush; {@link #failures} does it instead.
   */
  void tolerateDamage() {
    database.setParanoidChecks(false).setListeners(List.of(space, guard, written, failures));
  }

  /** One descriptor per column family, in the order of their ids. */
  List<ColumnFamilyDescriptor> descriptors() {
    List<ColumnFamilyDescriptor> descriptors = new ArrayList<>();
    for (ColumnFamily member : ColumnFamily.values()) {
      ColumnFamilyOptions options =
          switch (member) {
            case ITEMS -> items;
            case TRANSACTIONS -> pointFamily;
            case META, LOCAL_INDEX_ROWS, CHANGES, EXPIRY -> family;
          };
      descriptors.add(new ColumnFamilyDescriptor(nameOf(member), options));
    }
    return descriptors;
  }

  /** The name of a family in the store. */
  static byte[] nameOf(ColumnFamily member) {
    return member == ColumnFamily.META
        ? RocksDB.DEFAULT_COLUMN_FAMILY
        : member.name().toLowerCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public void close() {
    write.close();
    readCached.close();
    read.close();
    database.close();
    deletion.close();
    space.release();
    guard.close();
    failures.close();
    written.close();
    items.close();
    pointFamily.close();
    family.close();
    filter.close();
  }
}
