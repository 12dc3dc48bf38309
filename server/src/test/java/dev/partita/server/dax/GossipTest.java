package dev.partita.server.dax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.base.Transport;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Node a writes and node b caches, in simulated time. */
class GossipTest {
  private static final NodeId A = new NodeId("a");
  private static final NodeId B = new NodeId("b");
  private static final String ALL = "all";

  private final TreeMap<Long, List<Runnable>> steps = new TreeMap<>();
  private final Map<NodeId, Transport.Receiver> receivers = new HashMap<>();
  private final Map<NodeId, Run> runs = new HashMap<>();
  private final List<String> dropped = new ArrayList<>();
  private long now;
  private boolean cut;
  private Gossip writer;
  private Gossip reader;

  /** The scheduler, clock and network of one run of a node. */
  private final class Run implements Scheduler, Clock, Transport {
    private final NodeId node;

    Run(NodeId node) {
      this.node = node;
    }

    @Override
    public void execute(Runnable step) {
      schedule(step, 1);
    }

    @Override
    public void schedule(Runnable step, long delayMillis) {
      steps
          .computeIfAbsent(now + delayMillis, _ -> new ArrayList<>())
          .add(() -> {
            if (equals(runs.get(node))) {
              step.run();
            }
          });
    }

    @Override
    public long wallMillis() {
      return now;
    }

    @Override
    public long monotonicNanos() {
      return now * 1_000_000;
    }

    @Override
    public void send(NodeId to, Request request, ReplyCallback callback) {
      assertTrue(request.body().length <= Gossip.QUEUE_BYTES_MAX);
      execute(() -> {
        if (cut) {
          callback.replied(new Reply.Lost(Reason.TIMEOUT));
        } else {
          receivers
              .get(to)
              .received(node, request, body -> callback.replied(new Reply.Answer(body)));
        }
      });
    }

    @Override
    public void receive(int kind, Receiver receiver) {
      receivers.put(node, receiver);
    }
  }

  private Gossip start(NodeId node, long session, List<String> drops) {
    Run run = new Run(node);
    runs.put(node, run);
    Gossip gossip = new Gossip(node, () -> List.of(A, B), run, run, run, session);
    gossip.start(
        new InetSocketAddress(InetAddress.getLoopbackAddress(), node.equals(A) ? 1 : 2),
        new Gossip.Cache(
            (_, key) -> drops.add(new String(key.array(), UTF_8)), () -> drops.add(ALL)));
    return gossip;
  }

  /** Lets time pass and returns what node b dropped meanwhile. */
  private List<String> pass(long millis) {
    long end = now + millis;
    while (steps.firstKey() <= end) {
      now = steps.firstKey();
      steps.pollFirstEntry().getValue().forEach(Runnable::run);
    }
    now = end;
    List<String> result = List.copyOf(dropped);
    dropped.clear();
    return result;
  }

  private void write(String key) {
    writer.invalidate("table", Bytes.wrap(key.getBytes(UTF_8)));
  }

  @BeforeEach
  void startBoth() {
    writer = start(A, Long.MAX_VALUE, new ArrayList<>());
    reader = start(B, 2, dropped);
    assertEquals(List.of(), pass(5_000));
    assertEquals(2, reader.members().size());
    assertEquals(writer.members(), reader.members());
  }

  @Test
  void onlyTheWrittenKeyIsDropped() {
    write("k");
    write("k");
    assertEquals(List.of("k"), pass(2 * Gossip.TICK_MILLIS));
    assertEquals(List.of(), pass(5_000));
  }

  @Test
  void aLostMessageClearsTheCache() {
    cut = true;
    write("k");
    assertEquals(List.of(), pass(2 * Gossip.TICK_MILLIS));
    cut = false;
    assertEquals(List.of(ALL), pass(Gossip.HEARTBEAT_MILLIS + Gossip.TICK_MILLIS));
  }

  @Test
  void aLostHeartbeatDoesNot() {
    cut = true;
    pass(Gossip.HEARTBEAT_MILLIS);
    cut = false;
    assertEquals(List.of(), pass(5_000));
  }

  @Test
  void aFullQueueClearsTheCache() {
    for (int key = 0; key < 1_000; key++) {
      write("x".repeat(2_000) + key);
    }
    assertEquals(ALL, pass(2 * Gossip.TICK_MILLIS).getFirst());
  }

  @Test
  void aRestartOfTheWriterClearsTheCache() {
    write("never sent");
    writer = start(A, 3, new ArrayList<>());
    assertEquals(List.of(ALL), pass(2 * Gossip.TICK_MILLIS));
  }

  @Test
  void aSilentNodeClearsTheCacheWithinASecondAndLosesTheLeaderRole() {
    assertEquals(A, reader.live().firstKey());
    cut = true;
    assertEquals(Set.of(ALL), Set.copyOf(pass(1_000)));
    pass(Gossip.DEAD_MILLIS);
    assertEquals(Set.of(B), reader.live().keySet());
    write("during the partition");
    assertEquals(List.of(), pass(5_000));

    cut = false;
    assertEquals(Set.of(ALL), Set.copyOf(pass(1_000)));
    assertEquals(A, reader.live().firstKey());
  }
}
