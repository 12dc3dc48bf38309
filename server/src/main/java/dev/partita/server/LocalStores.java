package dev.partita.server;

import dev.partita.base.Clock;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.local.LocalLog;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DataDirectoryException;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.Durability;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The groups of a node that is alone: the write-ahead log of each store is its log. */
final class LocalStores implements GroupStores {
  private final DataDirectory directory;
  private final Durability durability;
  private final SharedMemory memory;
  private final DiskSpace diskSpace;
  private final Clock clock;
  private final Consumer<DamagedFileException> damageListener;
  private final FatalErrorHandler fatalErrorHandler;
  private final List<AutoCloseable> opened = new ArrayList<>();

  LocalStores(
      DataDirectory directory,
      Durability durability,
      SharedMemory memory,
      DiskSpace diskSpace,
      Clock clock,
      Consumer<DamagedFileException> damageListener,
      FatalErrorHandler fatalErrorHandler) {
    String owner = directory.owner();
    if (owner != null) {
      throw new DataDirectoryException(
          directory.path()
              + " belongs to a node of a cluster: start it with its configuration ("
              + owner
              + ")",
          null);
    }
    MissingStores.checkDirectory(directory);
    this.directory = directory;
    this.durability = durability;
    this.memory = memory;
    this.diskSpace = diskSpace;
    this.clock = clock;
    this.damageListener = damageListener;
    this.fatalErrorHandler = fatalErrorHandler;
  }

  @Override
  public Opened open(int groupId, int filesMax) {
    RocksDbStore store =
        RocksDbStore.open(
            directory.groupDirectory(groupId), durability, memory, clock, filesMax, damageListener);
    opened.add(store);
    LocalLog log = LocalLog.open(store, diskSpace, fatalErrorHandler);
    opened.add(log);
    return new Opened(store, log);
  }

  @Override
  public void close() {
    for (AutoCloseable part : opened.reversed()) {
      try {
        part.close();
      } catch (Exception failed) {
        throw new IllegalStateException("closing failed", failed);
      }
    }
    opened.clear();
  }
}
