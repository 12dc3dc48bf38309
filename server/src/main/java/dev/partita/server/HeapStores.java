package dev.partita.server;

import dev.partita.engine.membership.ClusterNode;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.local.LocalLog;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.WritableStore;
import dev.partita.storage.heap.HeapVolume;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The groups of an account, whose stores are on the heap. */
final class HeapStores implements GroupStores {
  private final HeapVolume volume;
  private final DiskSpace space;
  private final FatalErrorHandler fatalErrorHandler;
  private final Map<Integer, LocalLog> logs = new ConcurrentHashMap<>();

  HeapStores(HeapVolume volume, DiskSpace space, FatalErrorHandler fatalErrorHandler) {
    this.volume = volume;
    this.space = space;
    this.fatalErrorHandler = fatalErrorHandler;
  }

  /** No budget depends on the number of groups. */
  @Override
  public void expect(int dataGroups) {}

  @Override
  public Opened open(int groupId) {
    WritableStore store = volume.store(groupId);
    LocalLog log = LocalLog.open(store, space, fatalErrorHandler);
    logs.put(groupId, log);
    return new Opened(store, log);
  }

  @Override
  public Opened found(int groupId, List<ClusterNode> voters) {
    return open(groupId);
  }

  @Override
  public boolean isEstablished(int groupId) {
    return logs.containsKey(groupId);
  }

  @Override
  public void delete(int groupId) {
    LocalLog log = logs.remove(groupId);
    if (log != null) {
      log.close();
    }
    volume.store(groupId).close();
  }

  /** The owner of the volume closes the stores. */
  @Override
  public void close() {
    logs.values().forEach(LocalLog::close);
    logs.clear();
  }
}
