package dev.partita.storage.rocksdb;

import dev.partita.base.Bytes;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DamagedRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.rocksdb.LiveFileMetaData;

/**
 * Finds the keys that cannot be read where RocksDB has found damage, and reports each damaged part
 * of a file once. Thread-safe.
 */
final class DamagedRanges {
  /** The number of damaged parts remembered. For damage beyond that, the keys stay unknown. */
  static final int RANGES_MAX = 1_000;

  private static final Bytes NOTHING = Bytes.wrap(new byte[0]);

  /** A damaged part of a file. */
  private record Part(String file, long position) {}

  private final Supplier<List<LiveFileMetaData>> dataFiles;
  private final Consumer<DamagedFileException> listener;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<Part, DamagedRange> known = new HashMap<>();
  private final Set<String> files = ConcurrentHashMap.newKeySet();

  /** {@code listener} receives the reports. It must not read from the store. */
  DamagedRanges(
      Supplier<List<LiveFileMetaData>> dataFiles, Consumer<DamagedFileException> listener) {
    this.dataFiles = dataFiles;
    this.listener = listener;
  }

  /** The number of files in which damage was found. */
  int fileCount() {
    return files.size();
  }

  /** Whether damage was found in this file. */
  boolean isDamaged(String fileName) {
    return files.contains(fileName);
  }

  /**
   * The same damage, with the keys of {@code family} that cannot be read, if they can be
   * determined.
   */
  DamagedFileException locate(ColumnFamily family, DamagedFileException damage) {
    Part part = new Part(damage.file(), damage.position());
    lock.lock();
    try {
      DamagedRange range = known.get(part);
      if (range == null && known.size() < RANGES_MAX) {
        range = find(family, Path.of(damage.file()), damage.position());
        known.put(part, range);
        files.add(nameOf(damage.file()));
        listener.accept(damage.withRange(range));
      }
      return range == null ? damage : damage.withRange(range);
    } finally {
      lock.unlock();
    }
  }

  /** The file name in the path of a data file. */
  static String nameOf(String file) {
    return file.substring(file.lastIndexOf('/') + 1);
  }

  private DamagedRange find(ColumnFamily family, Path path, long position) {
    if (position >= 0) {
      try (DataFile file = new DataFile(path)) {
        if (file.seekBefore(position)) {
          return around(family, file, position);
        }
      } catch (IOException gone) {
        // In this case no part of it can be read.
      }
    }
    for (LiveFileMetaData file : dataFiles.get()) {
      if (path.endsWith(nameOf(file.fileName()))) {
        return new DamagedRange(
            family, Bytes.wrap(file.smallestKey()), Bytes.wrap(file.largestKey()));
      }
    }
    return new DamagedRange(family, NOTHING, NOTHING);
  }

  /** The keys between the blocks before and after the damaged one. */
  private static DamagedRange around(ColumnFamily family, DataFile file, long position) {
    byte[] last = {};
    DataBlock block = file.next();
    while (block != null && file.position() <= position) {
      while (block.next()) {
        last = block.key();
      }
      block = file.next();
    }
    return new DamagedRange(
        family,
        Bytes.wrap(last),
        block != null && block.next() ? Bytes.wrap(block.key()) : NOTHING);
  }
}
