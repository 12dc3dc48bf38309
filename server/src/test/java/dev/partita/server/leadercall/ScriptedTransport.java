package dev.partita.server.leadercall;

import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Replies at once with the scripted replies, in order. The last one repeats. */
public final class ScriptedTransport implements Transport {
  public static final Reply NOT_REACHED = new Reply.NotReached(Reason.NO_CONNECTION);
  public static final Reply LOST = new Reply.Lost(Reason.NO_CONNECTION);

  private final ArrayDeque<Reply> replies = new ArrayDeque<>();
  private final List<Request> sent = new ArrayList<>();
  private final Map<Integer, Receiver> receivers = new HashMap<>();

  /** Replaces the script and forgets the requests sent so far. */
  public void script(Reply... next) {
    replies.clear();
    replies.addAll(List.of(next));
    sent.clear();
  }

  public List<Request> sent() {
    return sent;
  }

  /** Delivers a request of another node, and returns the answer. */
  public byte[] deliver(int kind, byte[] body) {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    receivers
        .get(kind)
        .received(new NodeId("other"), new Request(kind, body, 1_000, 1_000), answer::complete);
    return answer.join();
  }

  @Override
  public void send(NodeId to, Request request, ReplyCallback callback) {
    sent.add(request);
    callback.replied(replies.size() == 1 ? replies.element() : replies.remove());
  }

  @Override
  public void receive(int kind, Receiver receiver) {
    receivers.put(kind, receiver);
  }
}
