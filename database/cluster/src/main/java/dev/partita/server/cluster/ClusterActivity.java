package dev.partita.server.cluster;

import dev.partita.base.Clock;
import dev.partita.base.Internal;
import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.engine.cluster.NodeCalls;
import dev.partita.engine.cluster.PeerMessage;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Whether any node of a cluster is serving short requests, for which background work should leave
 * room. Peers are polled only while a caller asks. One that does not respond counts as busy, since
 * it may be overloaded or run an older build. Thread-safe.
 */
@Internal
public final class ClusterActivity {
  private static final int KIND = PeerMessage.ACTIVITY.kind();
  private static final byte[] IDLE = {0};
  private static final byte[] BUSY = {1};
  private static final int TIMEOUT_MILLIS = 1_000;
  private static final long POLL_NANOS = 250_000_000;
  private static final long VALID_NANOS = 1_000_000_000;

  private final BooleanSupplier isLocallyBusy;
  private final Supplier<List<NodeId>> peers;
  private final Transport transport;
  private final Clock clock;
  private final AtomicBoolean isPolling = new AtomicBoolean();
  private volatile Poll last;

  private record Poll(long startNanos, boolean wereAllIdle) {}

  /** Starts to respond to the polls of other nodes. */
  public ClusterActivity(
      BooleanSupplier isLocallyBusy,
      Supplier<List<NodeId>> peers,
      Transport transport,
      Clock clock) {
    this.isLocallyBusy = isLocallyBusy;
    this.peers = peers;
    this.transport = transport;
    this.clock = clock;
    this.last = new Poll(clock.monotonicNanos() - POLL_NANOS, false);
    transport.receive(
        KIND, (_, _, responder) -> responder.answer(isLocallyBusy.getAsBoolean() ? BUSY : IDLE));
  }

  /** True unless all nodes were idle within the last second. Does not block. */
  public boolean isBusy() {
    if (isLocallyBusy.getAsBoolean()) {
      return true;
    }
    Poll poll = last;
    long now = clock.monotonicNanos();
    if (now - poll.startNanos >= POLL_NANOS && isPolling.compareAndSet(false, true)) {
      poll(now);
    }
    return !poll.wereAllIdle || now - poll.startNanos > VALID_NANOS;
  }

  private void poll(long nowNanos) {
    Transport.Request request = new Transport.Request(KIND, new byte[0], 1, TIMEOUT_MILLIS);
    NodeCalls<Boolean> calls = new NodeCalls<>();
    for (NodeId peer : peers.get()) {
      calls.send(transport, peer, request, body -> Arrays.equals(body, IDLE));
    }
    calls.whenDone((isIdle, failures) -> {
      last = new Poll(nowNanos, failures.isEmpty() && !isIdle.containsValue(false));
      isPolling.set(false);
    });
  }
}
