package dev.partita.server;

import dev.partita.storage.KeyValueStore;
import dev.partita.storage.rocksdb.RocksDbStore;
import java.util.List;

/**
 * Divides a number of open data files among stores. When there are more stores than shares, all
 * shares are at least halved; they grow again only with a restart.
 */
final class FileShares {
  private final int files;
  private int shares;

  FileShares(int files, int shares) {
    this.files = files;
    this.shares = shares;
  }

  /** How many data files a store may keep open. */
  synchronized int each() {
    return files / shares;
  }

  /** Makes room for {@code stores} in all, of which {@code open} must give up files. */
  synchronized void divide(int stores, List<? extends KeyValueStore> open) {
    if (stores > shares) {
      shares = open.size() + 1 < stores ? stores : Math.max(stores, 2 * shares);
      for (KeyValueStore store : open) {
        if (store instanceof RocksDbStore rocksDb) {
          rocksDb.limitOpenFiles(each());
        }
      }
    }
  }
}
