package dev.partita.server.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A node's polls are looped back to it, as if its two peers had received them. */
class ClusterActivityTest implements Transport, Clock {
  private final List<Receiver> receivers = new ArrayList<>();
  private final Queue<Sent> pending = new ArrayDeque<>();
  private boolean isLocallyBusy;
  private long millis;
  private final ClusterActivity activity =
      new ClusterActivity(
          () -> isLocallyBusy, () -> List.of(new NodeId("a"), new NodeId("b")), this, this);

  private record Sent(NodeId to, Request request, ReplyCallback callback) {}

  @Override
  public void send(NodeId to, Request request, ReplyCallback callback) {
    pending.add(new Sent(to, request, callback));
  }

  @Override
  public void receive(int kind, Receiver receiver) {
    receivers.add(receiver);
  }

  @Override
  public long wallMillis() {
    return millis;
  }

  @Override
  public long monotonicNanos() {
    return millis * 1_000_000;
  }

  private void respond(boolean isBusy) {
    Sent sent = pending.remove();
    isLocallyBusy = isBusy;
    receivers
        .getFirst()
        .received(sent.to, sent.request, body -> sent.callback.replied(new Reply.Answer(body)));
    isLocallyBusy = false;
  }

  private void becomeIdle() {
    assertTrue(activity.isBusy());
    respond(false);
    assertTrue(activity.isBusy());
    respond(false);
    assertFalse(activity.isBusy());
    assertEquals(0, pending.size());
  }

  @Test
  void localRequestsCountAtOnceAndNeedNoPoll() {
    becomeIdle();
    millis += 250;
    isLocallyBusy = true;
    assertTrue(activity.isBusy());
    assertEquals(0, pending.size());
  }

  @Test
  void oneBusyPeerCountsUntilTheNextPoll() {
    becomeIdle();
    millis += 250;
    assertFalse(activity.isBusy());
    respond(true);
    respond(false);
    assertTrue(activity.isBusy());
    millis += 250;
    becomeIdle();
  }

  @Test
  void anOlderBuildCountsAsBusy() {
    assertTrue(activity.isBusy());
    respond(false);
    pending.remove().callback.replied(new Reply.NotReached(Reason.NO_RECEIVER));
    assertTrue(activity.isBusy());
  }

  @Test
  void aResultExpiresWhileTheNextPollIsPending() {
    becomeIdle();
    millis += 1_000;
    assertFalse(activity.isBusy());
    millis++;
    assertTrue(activity.isBusy());
    assertEquals(2, pending.size());
  }
}
