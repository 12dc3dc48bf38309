package dev.partita.server.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.engine.fairness.BackfillPace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** A node's polls are looped back to it, as if its two peers had received them. */
class ClusterActivityTest implements Transport, Clock {
  private static final int BUSY = BackfillPace.BUSY_REQUESTS_PER_SECOND;

  private final List<Receiver> receivers = new ArrayList<>();
  private final Queue<Sent> pending = new ArrayDeque<>();
  private int localRate;
  private long millis;
  private final ClusterActivity activity =
      new ClusterActivity(
          () -> localRate, () -> List.of(new NodeId("a"), new NodeId("b")), this, this);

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

  private void respond(int rate) {
    Sent sent = pending.remove();
    localRate = rate;
    receivers
        .getFirst()
        .received(sent.to, sent.request, body -> sent.callback.replied(new Reply.Answer(body)));
    localRate = 0;
  }

  private void becomeIdle() {
    assertEquals(BUSY, activity.getAsInt());
    respond(0);
    assertEquals(BUSY, activity.getAsInt());
    respond(0);
    assertEquals(0, activity.getAsInt());
    assertEquals(0, pending.size());
  }

  @Test
  void localRequestsCountAtOnceAndNeedNoPoll() {
    becomeIdle();
    millis += 250;
    localRate = BUSY;
    assertEquals(BUSY, activity.getAsInt());
    assertEquals(0, pending.size());
  }

  @Test
  void oneBusyPeerCountsUntilTheNextPoll() {
    becomeIdle();
    millis += 250;
    assertEquals(0, activity.getAsInt());
    respond(100_000);
    respond(0);
    assertEquals(BUSY, activity.getAsInt());
    millis += 250;
    becomeIdle();
  }

  @Test
  void theRatesOfAllNodesAddUp() {
    assertEquals(BUSY, activity.getAsInt());
    respond(20);
    respond(300);
    localRate = 5;
    assertEquals(325, activity.getAsInt());
  }

  @Test
  void requestsWithoutARateCountAsBusy() {
    assertEquals(BUSY, activity.getAsInt());
    respond(0);
    pending.remove().callback.replied(new Reply.Answer(new byte[] {1}));
    assertEquals(BUSY, activity.getAsInt());
  }

  @Test
  void anOlderBuildCountsAsBusy() {
    assertEquals(BUSY, activity.getAsInt());
    respond(0);
    pending.remove().callback.replied(new Reply.NotReached(Reason.NO_RECEIVER));
    assertEquals(BUSY, activity.getAsInt());
  }

  @Test
  void aResultExpiresWhileTheNextPollIsPending() {
    becomeIdle();
    millis += 1_000;
    assertEquals(0, activity.getAsInt());
    millis++;
    assertEquals(BUSY, activity.getAsInt());
    assertEquals(2, pending.size());
  }
}
