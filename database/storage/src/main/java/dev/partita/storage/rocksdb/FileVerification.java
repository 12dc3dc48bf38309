package dev.partita.storage.rocksdb;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.StorageException;
import dev.partita.storage.WritableStore.FileProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.RocksDB;

/** Verifies the files of an open store, bypassing the block cache. */
final class FileVerification {
  private final Path directory;
  private final RocksDB database;
  private final Leases leases;
  private final DamagedRanges damagedRanges;

  FileVerification(Path directory, RocksDB database, Leases leases, DamagedRanges damagedRanges) {
    this.directory = directory;
    this.database = database;
    this.leases = leases;
    this.damagedRanges = damagedRanges;
  }

  /** Holds no lease while {@code progress} runs, so a slow scrub does not delay closing. */
  void run(long afterNumber, FileProgress progress) {
    NavigableMap<Long, LiveFileMetaData> files = new TreeMap<>();
    leased(database::getLiveFilesMetaData).forEach(file -> files.put(numberOf(file), file));
    for (LiveFileMetaData file : files.tailMap(afterNumber, /* inclusive= */ false).values()) {
      DamagedFileException damage = leased(() -> findDamage(file)).orElse(null);
      if (damage != null) {
        throw damage;
      }
      progress.verified(numberOf(file), file.size());
    }
    try {
      leased(this::checkManifest);
    } catch (StorageException perhapsBeingWritten) {
      leased(this::checkManifest);
    }
  }

  private static long numberOf(LiveFileMetaData file) {
    String name = DamagedRanges.nameOf(file.fileName());
    return Long.parseLong(name.substring(0, name.indexOf('.')));
  }

  private long checkManifest() {
    try {
      return LogFileCheck.checkManifest(directory);
    } catch (IOException failed) {
      throw new StorageException("failed to read the manifest of " + directory, failed);
    }
  }

  private Optional<DamagedFileException> findDamage(LiveFileMetaData file) {
    String path = directory.resolve(DamagedRanges.nameOf(file.fileName())).toString();
    DamagedFileException damage = CompactionGuard.findDamage(directory, path, true);
    // A compaction may have deleted the file since it was listed.
    if (damage == null
        || database.getLiveFilesMetaData().stream()
            .noneMatch(live -> live.fileName().equals(file.fileName()))) {
      return Optional.empty();
    }
    return Arrays.stream(ColumnFamily.values())
        .filter(family -> Arrays.equals(StoreOptions.nameOf(family), file.columnFamilyName()))
        .findFirst()
        .map(family -> damagedRanges.locate(family, damage));
  }

  private <T> T leased(Supplier<T> action) {
    int lease = leases.enter();
    try {
      return action.get();
    } finally {
      leases.exit(lease);
    }
  }
}
