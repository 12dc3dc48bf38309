package dev.partita.global.link;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One region's links to the others. All methods are thread-safe and never block. Receivers run, and
 * futures complete, on threads that carry other messages too, so they must not block either. An
 * array must not be changed after it was passed in.
 */
public interface RegionLinks {
  /** The maximum size of a request's body, and of a response. */
  int MESSAGE_BYTES_MAX = 4 << 20;

  /** The name of this region. */
  String region();

  /** The other configured regions, sorted by name, reachable or not. Never changes. */
  List<String> regions();

  /**
   * Sends a request to any one node of another region. Requests are not ordered.
   *
   * @param body at most {@link #MESSAGE_BYTES_MAX} bytes
   * @param timeoutMillis at least 1
   * @return the response, or a {@link LinkException}; always completes within about the timeout
   * @throws IllegalArgumentException if the body or the timeout is out of range
   */
  CompletableFuture<byte[]> send(String region, MessageKind kind, byte[] body, int timeoutMillis);

  /**
   * Registers the receiver of a kind. Every node of a region must register it.
   *
   * @throws IllegalStateException if the kind already has a receiver
   */
  void receive(MessageKind kind, Receiver receiver);

  /**
   * Like {@link #receive}, but a cluster forwards the requests to its metadata leader. While there
   * is none they fail. The receiver must still expect to lose the leadership at any time.
   */
  default void receiveAtLeader(MessageKind kind, Receiver receiver) {
    receive(kind, receiver);
  }

  /** The state of this node's link to one of {@link #regions()}. */
  LinkState state(String region);

  /** Answers the requests of one kind. */
  @FunctionalInterface
  interface Receiver {
    /**
     * Handles a request. If this throws or the future fails, the sender gets a {@link
     * LinkException} without details: report expected errors in the response.
     *
     * @param from the sending region, authenticated and one of {@link RegionLinks#regions()}
     * @return at most {@link MessageKind#responseBytesMax()} bytes
     */
    CompletableFuture<byte[]> received(String from, byte[] body);
  }
}
