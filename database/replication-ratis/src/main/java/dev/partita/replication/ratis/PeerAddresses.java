package dev.partita.replication.ratis;

import dev.partita.base.Scheduler;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.Map;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.util.PeerProxyMap;

/**
 * Points Ratis's connections at the current addresses of nodes that have moved. Ratis keeps the
 * first address that it saw for an id and has no way to drop it, hence the reflection.
 */
final class PeerAddresses {
  private final PeerProxyMap<?> proxies;
  private final Map<?, ?> entries;
  private final Peers peers;
  private final Scheduler closer;
  private final Map<RaftPeerId, Member> dialed = new HashMap<>();

  /** {@code closer} must be the one thread that resets connections. */
  PeerAddresses(RaftServerRpc rpc, Peers peers, Scheduler closer) {
    this.proxies = ((RaftServerRpcWithProxy<?, ?>) rpc).getProxies();
    this.peers = peers;
    this.closer = closer;
    try {
      Field field = PeerProxyMap.class.getDeclaredField("peers");
      field.setAccessible(true);
      this.entries = (Map<?, ?>) field.get(proxies);
    } catch (ReflectiveOperationException changed) {
      throw new LinkageError("unsupported version of Ratis", changed);
    }
    // Before Ratis reads older addresses from its logs.
    tick();
  }

  /** Called regularly, by one thread at a time. */
  void tick() {
    for (Member peer : peers.all()) {
      if (!entries.containsKey(peer.raftId())) {
        proxies.computeIfAbsent(peer.toPeer());
        dialed.put(peer.raftId(), peer);
      }
      for (Object key : entries.keySet()) {
        RaftPeerId id = (RaftPeerId) key;
        if (Member.nodeId(id).equals(peer.id())) {
          Member current = new Member(peer.id(), Member.incarnation(id), peer.host(), peer.port());
          if (!current.equals(dialed.put(id, current))) {
            closer.execute(() -> redial(current));
          }
        }
      }
    }
  }

  private void redial(Member peer) {
    try (Closeable _ = proxies.getProxy(peer.raftId())) {
      entries.remove(peer.raftId());
      proxies.computeIfAbsent(peer.toPeer());
    } catch (IOException closing) {
      // The server is shutting down.
    }
  }
}
