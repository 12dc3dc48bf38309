package dev.partita.http;

import org.jspecify.annotations.Nullable;

/** Receives every complete and valid request. */
@FunctionalInterface
public interface RequestHandler {

  /**
   * Handles one request. Called on an event loop, or on a thread for large bodies if the body is
   * longer than 64 KiB, and must never block. The handler must call {@link Responder#respond}
   * exactly once, now or later, on any thread. If this method throws before that, the client
   * receives {@link ErrorPages#internalError()}.
   *
   * <p>Requests of one connection may be handled concurrently (pipelining); the responses are sent
   * in the order of the requests. The server responds to {@code OPTIONS} requests itself.
   */
  void handle(HttpRequest request, Responder responder);

  /**
   * Lets the handler refuse a request before its body takes memory. Called on an event loop when
   * the head has arrived, if the body is longer than 64 KiB, chunked or compressed. Must not block.
   *
   * @param head the request with an empty body
   * @return the response, for which the body is read and discarded and {@link #handle} is not
   *     called; null to receive the body
   */
  default @Nullable HttpResponse refuseHead(HttpRequest head) {
    return null;
  }

  /**
   * Whether to compute {@link HttpRequest#sentBodyHash}. Called on an event loop for each
   * compressed body. Must not block.
   */
  default boolean needsSentBodyHash() {
    return false;
  }

  /**
   * The flow of a request that has to wait for its event loop. Flows take turns, and under overload
   * those with most waiting are refused first. Called on an event loop; must be much cheaper than
   * {@link #handle}, and must not throw.
   */
  default int flowOf(byte[] body) {
    return 0;
  }
}
