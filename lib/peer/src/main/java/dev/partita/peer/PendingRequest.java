package dev.partita.peer;

import dev.partita.base.Transport.Reason;
import dev.partita.base.Transport.Reply;
import dev.partita.base.Transport.ReplyCallback;
import dev.partita.base.Transport.Request;
import org.jspecify.annotations.Nullable;

/** A request of this node from the moment that it is sent until its reply is there. */
final class PendingRequest {
  /** What a request takes beside its bytes. */
  static final int OVERHEAD_BYTES = 1 << 10;

  private final Request request;
  private final ReplyCallback callback;
  private final long deadlineNanos;

  /** Null until it has a connection. */
  private @Nullable OutgoingMessage message;

  /** Null unless an answer arrives in pieces. */
  private @Nullable IncomingMessage answer;

  private boolean isSent;

  PendingRequest(Request request, ReplyCallback callback, long nowNanos) {
    this.request = request;
    this.callback = callback;
    this.deadlineNanos = nowNanos + 1_000_000L * request.timeoutMillis();
  }

  Request request() {
    return request;
  }

  ReplyCallback callback() {
    return callback;
  }

  /** What it takes while it waits and is under way. */
  int heldBytes() {
    return OVERHEAD_BYTES + request.body().length;
  }

  /** The most that it can come to take, with its answer. */
  int askedBytes() {
    return heldBytes() + request.answerBytesMax();
  }

  boolean isOverdue(long nowNanos) {
    return nowNanos - deadlineNanos >= 0;
  }

  /** The message that carries it under {@code number}. */
  OutgoingMessage message(long number) {
    message =
        new OutgoingMessage(
            number, Frames.request(number, request), request.body(), () -> isSent = true);
    return message;
  }

  @Nullable IncomingMessage answer() {
    return answer;
  }

  void answerBegins(IncomingMessage begun) {
    answer = begun;
  }

  /** Whether all of it was given to the socket. */
  boolean isSent() {
    return isSent;
  }

  /** Whether any of it was given to the socket. */
  boolean isBegun() {
    return message != null && message.isBegun();
  }

  /** Sends no more of it. */
  void drop() {
    if (message != null) {
      message.drop();
    }
  }

  /** What its sender learns if there is no answer and the other node has said nothing. */
  Reply failure(Reason reason) {
    return isSent ? new Reply.Lost(reason) : new Reply.NotReached(reason);
  }
}
