package dev.partita.server.cluster;

import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.engine.cluster.PeerMessage;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the status of nodes. The full status reads figures of every table and queues behind
 * pages of items, so a busy node may miss its timeout. Such a node is not down: it is then asked
 * for a brief status, which has only its replicas and travels with the short messages.
 */
final class StatusExchange {
  private static final int KIND = PeerMessage.NODE_STATUS.kind();
  private static final int FULL_BYTES_MAX = 4 << 20;
  private static final int BRIEF_BYTES_MAX = 256 << 10;
  private static final int TIMEOUT_MILLIS = 2_000;

  private final Transport transport;
  private final Semaphore fullStatus = new Semaphore(1);

  StatusExchange(Transport transport) {
    this.transport = transport;
  }

  /** Calls {@code end} once, with JSON; with null if the node does not respond. */
  void ask(NodeId node, Consumer<byte @Nullable []> end) {
    send(
        node,
        new byte[0],
        FULL_BYTES_MAX,
        full -> {
          if (full != null) {
            end.accept(full);
          } else {
            // Builds before format 5 ignore the body and send the full status.
            send(node, new byte[] {1}, BRIEF_BYTES_MAX, end);
          }
        });
  }

  private void send(NodeId node, byte[] body, int bytesMax, Consumer<byte @Nullable []> end) {
    transport.send(
        node,
        new Transport.Request(KIND, body, bytesMax, TIMEOUT_MILLIS),
        reply -> end.accept(reply instanceof Transport.Reply.Answer(byte[] json) ? json : null));
  }

  /** Answers other nodes from now on. Both suppliers may read the disk. */
  void answerWith(Supplier<byte[]> full, Supplier<byte[]> brief) {
    transport.receive(
        KIND,
        (_, request, responder) ->
            Thread.startVirtualThread(() ->
                responder.answer(request.body().length == 0 ? either(full, brief) : brief.get())));
  }

  /** Slow full statuses must not pile up: RocksDB's calls pin the few carrier threads. */
  private byte[] either(Supplier<byte[]> full, Supplier<byte[]> brief) {
    if (!fullStatus.tryAcquire()) {
      return brief.get();
    }
    try {
      return full.get();
    } finally {
      fullStatus.release();
    }
  }
}
