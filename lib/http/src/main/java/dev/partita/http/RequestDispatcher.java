package dev.partita.http;

import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the complete requests of one event loop to the handler: small ones at once, large ones on
 * the {@link LargeBodyThreads}.
 *
 * <p>Those in between, such as batches, are cheapest on the event loop, but a burst of them would
 * keep it from its sockets for milliseconds. While the loop also serves small requests, they are
 * queued and handled in short slices, between which it reads its sockets. The queue is bounded by
 * the byte budget, to which the bodies are charged.
 */
final class RequestDispatcher {
  /** A body up to this length is never queued behind those of other connections. */
  static final int IMMEDIATE_BYTES_MAX = 2 << 10;

  private static final Logger LOGGER = LoggerFactory.getLogger(RequestDispatcher.class);
  private static final long SLICE_NANOS = 150_000;

  /** Each small request lengthens the next slice, so that many cannot starve the queue. */
  private static final long SLICE_NANOS_PER_SMALL_REQUEST = 20_000;

  /** For this many ticks after a small request, the next one is expected. */
  private static final int EXPECTED_TICKS = 4;

  private final ConnectionLoop loop;
  private final ArrayDeque<Queued> queue = new ArrayDeque<>();
  private final Runnable slice = this::runSlice;
  private boolean isScheduled;
  private long expectedThroughTick = -1;
  private long smallSinceSlice;

  private record Queued(Exchange exchange, byte[] body) {}

  RequestDispatcher(ConnectionLoop loop) {
    this.loop = loop;
  }

  void dispatch(Exchange exchange, byte[] body) {
    Connection connection = exchange.connection();
    if (body.length > HttpServerConfiguration.SMALL_BODY_BYTES_MAX) {
      if (!loop.largeBodies().offer(connection.id(), () -> callUnlessGone(exchange, body))) {
        connection.answer(exchange, loop.errorPages().overloaded());
      }
    } else if (connection.queuedRequests > 0) {
      enqueue(exchange, body); // Pipelined requests keep their order.
    } else if (body.length <= IMMEDIATE_BYTES_MAX) {
      expectedThroughTick = loop.tick() + EXPECTED_TICKS;
      smallSinceSlice++;
      call(exchange, body);
    } else if (isScheduled || loop.tick() <= expectedThroughTick) {
      enqueue(exchange, body);
    } else {
      call(exchange, body);
    }
  }

  private void enqueue(Exchange exchange, byte[] body) {
    exchange.connection().queuedRequests++;
    queue.add(new Queued(exchange, body));
    if (!isScheduled) {
      schedule();
    }
  }

  private void schedule() {
    isScheduled = true;
    smallSinceSlice = 0;
    // Unlike a task from execute, a scheduled one runs only after the loop has polled its sockets.
    var _ = loop.eventLoop().schedule(slice, 0, TimeUnit.NANOSECONDS);
  }

  private void runSlice() {
    long nanos = SLICE_NANOS + smallSinceSlice * SLICE_NANOS_PER_SMALL_REQUEST;
    long began = loop.clock().monotonicNanos();
    try {
      do {
        Queued next = queue.remove();
        next.exchange.connection().queuedRequests--;
        callUnlessGone(next.exchange, next.body);
      } while (!queue.isEmpty() && loop.clock().monotonicNanos() - began < nanos);
    } finally {
      isScheduled = false;
      if (!queue.isEmpty()) {
        schedule();
      }
    }
  }

  private void callUnlessGone(Exchange exchange, byte[] body) {
    if (exchange.isAbandoned()) {
      exchange.respondOnce(loop.errorPages()::overloaded);
    } else {
      call(exchange, body);
    }
  }

  private void call(Exchange exchange, byte[] body) {
    try {
      loop.handler().handle(exchange.request(body), exchange);
    } catch (RuntimeException | Error e) {
      LOGGER.error("A request failed unexpectedly: request={}", exchange.id().text(), e);
      exchange.respondOnce(loop.errorPages()::internalError);
    }
  }
}
