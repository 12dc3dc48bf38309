package dev.partita.engine.leadercall;

import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.engine.leadercall.CallResult.Cause;
import dev.partita.engine.metadata.TableCatalog;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs requests on the metadata leader, whether that is this node or another. Thread-safe. A result
 * may arrive on any thread, also before the method returns; its consumer must not block.
 */
public final class LeaderCall {
  private static final Logger LOGGER = LoggerFactory.getLogger(LeaderCall.class);

  private final BooleanSupplier isLeader;
  private final Supplier<@Nullable String> leader;
  private final @Nullable Transport transport;

  /**
   * Creates a call that looks the leader up before each attempt.
   *
   * @param leader the node that leads if this one does not; null if it is unknown
   * @param transport null on a single server
   */
  public LeaderCall(
      BooleanSupplier isLeader, Supplier<@Nullable String> leader, @Nullable Transport transport) {
    this.isLeader = isLeader;
    this.leader = leader;
    this.transport = transport;
  }

  /** Calls the leader that {@code catalog} knows. */
  public LeaderCall(TableCatalog catalog, @Nullable Transport transport) {
    this(catalog::isLed, catalog::leaderHint, transport);
  }

  /**
   * Makes one attempt, for callers whose own clients or loops retry. The message's timeout limits a
   * remote attempt; a local one must limit itself.
   */
  public <T> void once(LeaderRequest<T> request, Consumer<CallResult<T>> end) {
    AtomicBoolean hasEnded = new AtomicBoolean();
    Consumer<CallResult<T>> first =
        result -> {
          if (hasEnded.compareAndSet(false, true)) {
            end.accept(result);
          }
        };
    try {
      attempt(request, first);
    } catch (RuntimeException defect) {
      LOGGER.error("A call to the metadata leader failed", defect);
      first.accept(new CallResult.Unknown<>("internal error (see the server's log)"));
    }
  }

  /** Retries across an election, as far as {@code policy} allows. */
  public <T> void retrying(
      LeaderRequest<T> request, RetryPolicy policy, Consumer<CallResult<T>> end) {
    new Attempts<>(attempted -> once(request, attempted), policy, end).start();
  }

  private <T> void attempt(LeaderRequest<T> request, Consumer<CallResult<T>> end) {
    if (isLeader.getAsBoolean()) {
      request.local().accept(end);
      return;
    }
    String node = leader.get();
    if (node == null || transport == null) {
      end.accept(new CallResult.NotExecuted<>(Cause.NO_LEADER));
    } else {
      transport.send(
          new NodeId(node), request.message().get(), reply -> end.accept(result(request, reply)));
    }
  }

  /**
   * Only the type of a reply proves anything. Its reason does not: a timeout, a broken connection
   * or a full buffer can occur both before and after the receiver has seen the request.
   */
  private static <T> CallResult<T> result(LeaderRequest<T> request, Transport.Reply reply) {
    return switch (reply) {
      case Transport.Reply.Answer(byte[] body) -> decode(request, body);
      case Transport.Reply.NotReached _ -> new CallResult.NotExecuted<>(Cause.UNREACHABLE);
      case Transport.Reply.Lost(Transport.Reason reason) -> noResponse(reason);
    };
  }

  private static <T> CallResult<T> decode(LeaderRequest<T> request, byte[] body) {
    try {
      return request.decoder().apply(body);
    } catch (RuntimeException malformed) {
      LOGGER.error("Failed to decode an answer of the metadata leader", malformed);
      return new CallResult.Unknown<>("the metadata leader sent a malformed answer");
    }
  }

  static <T> CallResult<T> noResponse(Transport.Reason reason) {
    return new CallResult.Unknown<>("the metadata leader did not respond (" + reason.text() + ")");
  }
}
