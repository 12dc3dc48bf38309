package dev.partita.global.link;

import dev.partita.base.Transport;
import dev.partita.engine.cluster.PeerMessage;
import dev.partita.engine.leadercall.CallResult;
import dev.partita.engine.leadercall.LeaderCall;
import dev.partita.engine.leadercall.LeaderRequest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards requests from other regions to this cluster's metadata leader, at most once. A forwarded
 * request has a version byte, the kind (2 bytes), the length and name of the sending region, and
 * the body; its response is an {@link Envelope}.
 */
public final class LeaderRelay {
  private static final int KIND = PeerMessage.REGION_REQUEST.kind();
  private static final byte VERSION = 1;
  private static final int HEADER_BYTES = 4;

  private final BooleanSupplier isLeader;
  private final LeaderCall leader;
  private final Map<Integer, Registration> byCode = new ConcurrentHashMap<>();

  private record Registration(MessageKind kind, RegionLinks.Receiver receiver) {}

  /**
   * Starts to answer the other nodes of the cluster.
   *
   * @param leader the node that leads if this one does not; null if it is unknown
   */
  public LeaderRelay(
      Transport cluster, BooleanSupplier isLeader, Supplier<@Nullable String> leader) {
    this.isLeader = isLeader;
    this.leader = new LeaderCall(isLeader, leader, cluster);
    cluster.receive(KIND, (_, request, responder) -> relayed(request.body(), responder));
  }

  Envelope.Source register(MessageKind kind, RegionLinks.Receiver receiver) {
    byCode.putIfAbsent(kind.code(), new Registration(kind, receiver));
    return (from, request) -> {
      CompletableFuture<byte[]> answer = new CompletableFuture<>();
      leader.once(
          new LeaderRequest<byte[]>(
              end -> {
                var _ =
                    Envelope.answer(kind, receiver, from, request.body())
                        .thenAccept(envelope -> end.accept(new CallResult.Answered<>(envelope)));
              },
              () -> message(kind, from, request),
              CallResult.Answered::new),
          result ->
              answer.complete(
                  switch (result) {
                    case CallResult.Answered(byte[] envelope) -> envelope;
                    case CallResult.NotExecuted<?> _ -> Envelope.notReached();
                    case CallResult.Unknown<?> _ -> Envelope.failed();
                  }));
      return answer;
    };
  }

  private static Transport.Request message(
      MessageKind kind, String from, Transport.Request request) {
    byte[] name = from.getBytes(StandardCharsets.US_ASCII);
    byte[] message =
        ByteBuffer.allocate(HEADER_BYTES + name.length + request.body().length)
            .put(VERSION)
            .putShort((short) kind.code())
            .put((byte) name.length)
            .put(name)
            .put(request.body())
            .array();
    return new Transport.Request(KIND, message, Envelope.bytesMax(kind), request.timeoutMillis());
  }

  private void relayed(byte[] message, Transport.Responder responder) {
    ByteBuffer in = ByteBuffer.wrap(message);
    Registration registration = in.get() == VERSION ? byCode.get((int) in.getShort()) : null;
    if (registration == null || !isLeader.getAsBoolean()) {
      responder.answer(Envelope.notReached());
      return;
    }
    byte[] name = new byte[in.get()];
    in.get(name);
    byte[] body = new byte[in.remaining()];
    in.get(body);
    String from = new String(name, StandardCharsets.US_ASCII);
    var _ =
        Envelope.answer(registration.kind, registration.receiver, from, body)
            .thenAccept(responder::answer);
  }
}
