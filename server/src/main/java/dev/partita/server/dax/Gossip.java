package dev.partita.server.dax;

import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.base.Transport;
import dev.partita.dax.port.DaxCluster;
import dev.partita.engine.cluster.PeerMessage;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.zip.CRC32C;

/**
 * Discovery and invalidation between the DAX nodes of a cluster. Each node sends every other one
 * its address and the keys written through it, several times a second. Nothing is resent: messages
 * count the keys, and a node that finds a gap, or whose peer restarts or falls silent, drops all
 * its items.
 */
final class Gossip implements DaxCluster {
  static final int TICK_MILLIS = 20;
  static final int HEARTBEAT_MILLIS = 200;

  /** A peer that is silent for so long may have unsent invalidations. */
  static final int SILENT_MILLIS = 900;

  /** A peer that is silent for so long leaves discovery. */
  static final int DEAD_MILLIS = 3_000;

  /** Of the keys that wait for one peer. */
  static final int QUEUE_BYTES_MAX = 1 << 20;

  private static final int TIMEOUT_MILLIS = 1_000;

  private final NodeId self;
  private final Supplier<List<NodeId>> clusterNodes;
  private final Transport transport;
  private final Scheduler scheduler;
  private final Clock clock;
  private final long session;

  /** Guarded by this. */
  private final Map<NodeId, Outbox> outboxes = new HashMap<>();

  /** Used only by the scheduler's thread. */
  private final Map<NodeId, Sender> senders = new HashMap<>();

  private volatile SortedMap<NodeId, InetSocketAddress> live = Collections.emptySortedMap();

  /**
   * This node's cache.
   *
   * @param drop takes a table's name and a key
   */
  record Cache(BiConsumer<String, Bytes> drop, Runnable dropAll) {}

  private static final class Outbox {
    private Set<GossipMessage.Key> keys = new HashSet<>();
    private long bytes;
    private long total;
    private long sentMillis;
    private boolean inFlight;

    /** False while the peer is down or runs without DAX. */
    private boolean answers = true;
  }

  private record Sender(
      long session, InetSocketAddress address, long total, long heardMillis, boolean silent) {}

  /**
   * Sends nothing before {@link #start}.
   *
   * @param clusterNodes the present members of the cluster, with or without DAX
   * @param scheduler must have one thread
   * @param session random and not negative
   */
  Gossip(
      NodeId self,
      Supplier<List<NodeId>> clusterNodes,
      Transport transport,
      Scheduler scheduler,
      Clock clock,
      long session) {
    this.self = self;
    this.clusterNodes = clusterNodes;
    this.transport = transport;
    this.scheduler = scheduler;
    this.clock = clock;
    this.session = session;
    followMembership();
  }

  /** Announces {@code address} from now on, and applies what other nodes send to {@code cache}. */
  void start(InetSocketAddress address, Cache cache) {
    live = new TreeMap<>(Map.of(self, address));
    transport.receive(
        PeerMessage.DAX_GOSSIP.kind(),
        // A peer waits for the answer, so it has at most one message in the scheduler's queue.
        (from, request, responder) ->
            scheduler.execute(() -> {
              receive(from, GossipMessage.decode(request.body()), cache);
              responder.answer(new byte[0]);
            }));
    scheduler.execute(() -> tick(address, cache));
  }

  /** The live DAX nodes by name, including this one. The first is the leader. */
  SortedMap<NodeId, InetSocketAddress> live() {
    return live;
  }

  @Override
  public List<Member> members() {
    return live.entrySet().stream()
        .map(node -> new Member(id(node.getKey()), node.getValue()))
        .toList();
  }

  private static long id(NodeId node) {
    CRC32C hash = new CRC32C();
    hash.update(node.text().getBytes(StandardCharsets.UTF_8));
    return hash.getValue() % Integer.MAX_VALUE + 1;
  }

  @Override
  public synchronized void invalidate(String tableName, Bytes bytes) {
    GossipMessage.Key key = new GossipMessage.Key(tableName, bytes);
    for (Outbox outbox : outboxes.values()) {
      if (!outbox.answers || outbox.bytes + key.bytes() > QUEUE_BYTES_MAX) {
        outbox.total++;
      } else if (outbox.keys.add(key)) {
        outbox.total++;
        outbox.bytes += key.bytes();
      }
    }
  }

  private long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
  }

  private void tick(InetSocketAddress address, Cache cache) {
    scheduler.schedule(() -> tick(address, cache), TICK_MILLIS);
    long now = nowMillis();
    followMembership();
    due(address, now).forEach(this::send);
    SortedMap<NodeId, InetSocketAddress> present = new TreeMap<>(Map.of(self, address));
    for (Map.Entry<NodeId, Sender> entry : senders.entrySet()) {
      Sender sender = entry.getValue();
      if (!sender.silent && now - sender.heardMillis >= SILENT_MILLIS) {
        entry.setValue(
            new Sender(sender.session, sender.address, sender.total, sender.heardMillis, true));
        cache.dropAll.run();
      }
      if (now - sender.heardMillis < DEAD_MILLIS) {
        present.put(entry.getKey(), sender.address);
      }
    }
    senders.keySet().retainAll(present.keySet());
    live = present;
  }

  private synchronized void followMembership() {
    List<NodeId> nodes = clusterNodes.get();
    outboxes.keySet().retainAll(nodes);
    for (NodeId node : nodes) {
      if (!node.equals(self) && !outboxes.containsKey(node)) {
        Outbox outbox = new Outbox();
        outbox.sentMillis = nowMillis() - HEARTBEAT_MILLIS;
        // A node that has just joined may have missed keys: begin with a gap.
        outbox.total = live.isEmpty() ? 0 : 1;
        outboxes.put(node, outbox);
      }
    }
  }

  private synchronized Map<NodeId, GossipMessage> due(InetSocketAddress address, long now) {
    Map<NodeId, GossipMessage> due = new HashMap<>();
    outboxes.forEach((node, outbox) -> {
      if (!outbox.inFlight && (outbox.bytes > 0 || now - outbox.sentMillis >= HEARTBEAT_MILLIS)) {
        due.put(node, new GossipMessage(session, address, outbox.total, List.copyOf(outbox.keys)));
        outbox.keys = new HashSet<>();
        outbox.bytes = 0;
        outbox.inFlight = true;
        outbox.sentMillis = now;
      }
    });
    return due;
  }

  private void send(NodeId node, GossipMessage message) {
    transport.send(
        node,
        new Transport.Request(PeerMessage.DAX_GOSSIP.kind(), message.encode(), 0, TIMEOUT_MILLIS),
        reply -> replied(node, reply));
  }

  private synchronized void replied(NodeId node, Transport.Reply reply) {
    Outbox outbox = outboxes.get(node);
    if (outbox != null) {
      outbox.inFlight = false;
      outbox.answers = reply instanceof Transport.Reply.Answer;
    }
  }

  private void receive(NodeId from, GossipMessage message, Cache cache) {
    Sender last =
        senders.put(
            from,
            new Sender(message.session(), message.address(), message.total(), nowMillis(), false));
    long before = message.total() - message.keys().size();
    if (last == null ? before != 0 : last.session != message.session() || last.total != before) {
      cache.dropAll.run();
    }
    // Also after a gap: a key may say that the outcome of its write is unknown.
    message.keys().forEach(key -> cache.drop.accept(key.table(), key.key()));
  }
}
