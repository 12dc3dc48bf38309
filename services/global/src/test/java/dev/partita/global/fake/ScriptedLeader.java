package dev.partita.global.fake;

import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.base.Transport;
import dev.partita.engine.leadercall.LeaderCall;
import java.util.ArrayDeque;
import java.util.List;

/**
 * A metadata leader on another node, which gives the scripted replies in order and repeats the last
 * one. Replies and scheduled steps run at once.
 */
public final class ScriptedLeader implements Transport, Scheduler {
  public static final Reply NOT_REACHED = new Reply.NotReached(Reason.NO_CONNECTION);
  public static final Reply LOST = new Reply.Lost(Reason.TIMEOUT);

  private final ArrayDeque<Reply> replies;

  public ScriptedLeader(Reply... replies) {
    this.replies = new ArrayDeque<>(List.of(replies));
  }

  /** The call of a follower. */
  public LeaderCall call() {
    return new LeaderCall(() -> false, () -> "leader", this);
  }

  @Override
  public void send(NodeId to, Request request, ReplyCallback callback) {
    callback.replied(replies.size() == 1 ? replies.element() : replies.remove());
  }

  @Override
  public void receive(int kind, Receiver receiver) {
    // This leader sends no requests.
  }

  @Override
  public void execute(Runnable step) {
    step.run();
  }

  @Override
  public void schedule(Runnable step, long delayMillis) {
    step.run();
  }
}
