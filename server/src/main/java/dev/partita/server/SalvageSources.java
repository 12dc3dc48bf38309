package dev.partita.server;

import dev.partita.base.Bytes;
import dev.partita.base.InvariantBrokenException;
import dev.partita.engine.metadata.SalvagedTables;
import dev.partita.replication.LogPosition;
import dev.partita.replication.PositionRecord;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.DataDirectoryException;
import dev.partita.storage.SalvagedDirectory;
import dev.partita.storage.SalvagedStore;
import dev.partita.storage.WriteSetVisitor;
import dev.partita.storage.rocksdb.SalvagedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** The data directories of a salvage, which stay locked, and the best replica of each group. */
final class SalvageSources implements AutoCloseable {
  /** As in Raft, a later term wins over a longer log, whose tail was never committed. */
  private static final Comparator<Replica> QUALITY =
      Comparator.<Replica>comparingLong(replica -> replica.position.groupEpoch())
          .thenComparingLong(replica -> replica.position.batchNumber())
          .thenComparing(Replica::isEmpty, Comparator.reverseOrder())
          .thenComparingLong(replica ->
              -damageCount(
                  replica.store, ColumnFamily.META, ColumnFamily.ITEMS, ColumnFamily.TRANSACTIONS));

  /**
   * One node's copy of a group.
   *
   * @param position the last entry after replaying the log; the start if that is unknown
   * @param isEmpty whether it is intact and has never applied an entry
   * @param remarks what could not be replayed
   */
  record Replica(
      Path directory,
      SalvagedStore store,
      LogPosition position,
      boolean isEmpty,
      List<String> remarks) {}

  private final ReplayedStores replayed;
  private final List<SalvagedDirectory> opened = new ArrayList<>();
  private final Map<Integer, Replica> best = new TreeMap<>();
  private final Map<Bytes, Path> clusters = new LinkedHashMap<>();

  /** Uses the new directory {@code scratch} until it is closed. */
  SalvageSources(Path scratch) {
    replayed = new ReplayedStores(scratch);
  }

  /** Adds the replicas of a data directory; throws if it belongs to another database. */
  void add(Path path) throws IOException {
    SalvagedDirectory directory = SalvagedDirectory.open(path);
    opened.add(directory);
    for (int group : directory.replicationGroupIds()) {
      List<String> remarks = new ArrayList<>();
      SalvagedStore store =
          SalvagedFiles.find(
              replayed.add(
                  group,
                  directory.storeDirectory(group),
                  path.resolve(ReplicatedStores.LOGS),
                  remarks));
      byte[] secret = group == 0 ? read(store, SalvagedTables.secretKey()) : null;
      if (secret != null) {
        clusters.putIfAbsent(Bytes.wrap(secret), path);
      }
      if (clusters.size() > 1) {
        throw new DataDirectoryException(
            "these directories belong to different databases: " + clusters.values(), null);
      }
      byte[] position = read(store, PositionRecord.key());
      boolean isEmpty = position == null && damageCount(store, ColumnFamily.META) == 0;
      best.merge(
          group,
          new Replica(path, store, decode(position), isEmpty, remarks),
          BinaryOperator.maxBy(QUALITY));
    }
  }

  /**
   * The most recent replica of each group that has one; of equally recent ones the least damaged.
   */
  Map<Integer, Replica> best() {
    return best;
  }

  private static LogPosition decode(byte @Nullable [] position) {
    try {
      return PositionRecord.decode(position);
    } catch (InvariantBrokenException damaged) {
      return LogPosition.START;
    }
  }

  private static long damageCount(SalvagedStore store, ColumnFamily... families) {
    AtomicLong count =
        new AtomicLong(store.unknownFiles().size() + (store.isManifestLost() ? 1L : 0L));
    for (ColumnFamily family : families) {
      store.readFiles(family, (_, _) -> {}, _ -> count.incrementAndGet());
    }
    return count.get();
  }

  /** The latest readable value of a META record that is never deleted. */
  static byte @Nullable [] read(SalvagedStore store, byte[] wanted) {
    AtomicReference<byte[]> found = new AtomicReference<>();
    WriteSetVisitor visitor =
        new WriteSetVisitor() {
          @Override
          public void put(ColumnFamily family, byte[] key, byte[] value) {
            if (family == ColumnFamily.META && Arrays.equals(key, wanted)) {
              found.set(value);
            }
          }

          @Override
          public void delete(ColumnFamily family, byte[] key) {}

          @Override
          public void deleteRange(ColumnFamily family, byte[] start, byte[] end) {}
        };
    store.readFiles(
        ColumnFamily.META, (key, value) -> visitor.put(ColumnFamily.META, key, value), _ -> {});
    store.readLog(visitor);
    return found.get();
  }

  @Override
  public void close() throws IOException {
    try (replayed) {
      opened.forEach(SalvagedDirectory::close);
    }
  }
}
