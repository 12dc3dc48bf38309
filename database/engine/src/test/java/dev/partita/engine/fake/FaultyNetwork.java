package dev.partita.engine.fake;

import dev.partita.base.NodeId;
import dev.partita.base.Scheduler;
import dev.partita.base.Transport;
import dev.partita.base.Transport.Reason;
import dev.partita.base.Transport.Reply;
import dev.partita.base.Transport.ReplyCallback;
import dev.partita.base.Transport.Request;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between nodes of a test: late, out of order, some twice, and some not at all.
 */
public final class FaultyNetwork {
  private final Scheduler scheduler;
  private final Random random;
  private final Map<NodeId, Map<Integer, Transport.Receiver>> receivers = new HashMap<>();

  /** A message is at most so long on its way. */
  public int delayMillisMax;

  /** In a thousand, requests that arrive twice. */
  public int repeated;

  /** In a thousand, requests that certainly do not arrive. */
  public int refused;

  /** In a thousand, requests that are lost, and as many answers. */
  public int lost;

  /** Nodes that get no requests, and whose heartbeats are overdue. */
  public final Set<NodeId> frozen = new HashSet<>();

  /** How many messages were sent. */
  public int sent;

  /** A network without faults. */
  public FaultyNetwork(Scheduler scheduler, long seed) {
    this.scheduler = scheduler;
    this.random = new Random(seed);
  }

  /** The port of a node. */
  public Transport port(NodeId node) {
    Map<Integer, Transport.Receiver> ofNode = new HashMap<>();
    receivers.put(node, ofNode);
    return new Transport() {
      @Override
      public void send(NodeId to, Request request, ReplyCallback callback) {
        sent++;
        Exchange exchange = new Exchange(callback);
        Transport.@Nullable Receiver receiver =
            receivers.getOrDefault(to, Map.of()).get(request.kind());
        if (receiver == null || happens(refused)) {
          later(() -> exchange.reply(new Reply.NotReached(Reason.NO_CONNECTION)));
          return;
        }
        scheduler.schedule(
            () -> exchange.reply(new Reply.Lost(Reason.TIMEOUT)), request.timeoutMillis());
        for (int copies = happens(repeated) ? 2 : 1;
            copies > 0 && !frozen.contains(to) && !happens(lost);
            copies--) {
          Request copy =
              new Request(
                  request.kind(),
                  request.body().clone(),
                  request.answerBytesMax(),
                  request.timeoutMillis());
          later(() -> receiver.received(node, copy, body -> answer(exchange, copy, body)));
        }
      }

      @Override
      public boolean isSilent(NodeId other) {
        return frozen.contains(other);
      }

      @Override
      public void receive(int kind, Receiver receiver) {
        ofNode.put(kind, receiver);
      }
    };
  }

  private void answer(Exchange exchange, Request request, byte[] body) {
    Reply reply =
        body.length > request.answerBytesMax()
            ? new Reply.Lost(Reason.FAILED)
            : new Reply.Answer(body.clone());
    if (!happens(lost)) {
      later(() -> exchange.reply(reply));
    }
  }

  private void later(Runnable step) {
    scheduler.schedule(step, random.nextInt(delayMillisMax + 1));
  }

  private boolean happens(int inThousand) {
    return random.nextInt(1_000) < inThousand;
  }

  /** Passes the first reply on. */
  private static final class Exchange {
    private final AtomicBoolean replied = new AtomicBoolean();
    private final ReplyCallback callback;

    Exchange(ReplyCallback callback) {
      this.callback = callback;
    }

    void reply(Reply reply) {
      if (replied.compareAndSet(false, true)) {
        callback.replied(reply);
      }
    }
  }
}
