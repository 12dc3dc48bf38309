package dev.partita.peer;

import dev.partita.base.Transport.Request;
import dev.partita.base.Transport.Responder;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A request of another node from its first piece until its answer is written. */
final class ReceivedRequest implements Responder {
  private final HandOver<ReceivedRequest> answered;
  private final long number;
  private final int kind;
  private final int answerBytesMax;
  private final int timeoutMillis;
  private final IncomingMessage message;
  private final AtomicReference<byte @Nullable []> answer = new AtomicReference<>();

  /** Null until the answer is on its way. */
  private @Nullable OutgoingMessage reply;

  /** What is charged for it now. */
  private long heldBytes;

  /**
   * What precedes the bytes of a request.
   *
   * @param answered takes this when the answer is there
   */
  ReceivedRequest(
      long number,
      int kind,
      int answerBytesMax,
      int timeoutMillis,
      int length,
      HandOver<ReceivedRequest> answered) {
    this.number = number;
    this.kind = kind;
    this.answerBytesMax = answerBytesMax;
    this.timeoutMillis = timeoutMillis;
    this.message = new IncomingMessage(length);
    this.answered = answered;
  }

  int kind() {
    return kind;
  }

  long number() {
    return number;
  }

  IncomingMessage message() {
    return message;
  }

  int answerBytesMax() {
    return answerBytesMax;
  }

  /** The most that it can come to take, with its answer. */
  int askedBytes() {
    return PendingRequest.OVERHEAD_BYTES + message.body().length + answerBytesMax;
  }

  Request request() {
    return new Request(kind, message.body(), answerBytesMax, timeoutMillis);
  }

  @Override
  public void answer(byte[] body) {
    if (answer.compareAndSet(null, body)) {
      answered.add(this);
    }
  }

  byte @Nullable [] answer() {
    return answer.get();
  }

  long heldBytes() {
    return heldBytes;
  }

  void holds(long bytes) {
    heldBytes = bytes;
  }

  void repliesWith(OutgoingMessage message) {
    reply = message;
  }

  /** Sends no more of the answer. */
  void drop() {
    if (reply != null) {
      reply.drop();
    }
  }
}
