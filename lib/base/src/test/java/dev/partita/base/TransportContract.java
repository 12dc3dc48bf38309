package dev.partita.base;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Transport.Reason;
import dev.partita.base.Transport.Reply;
import dev.partita.base.Transport.Reply.Answer;
import dev.partita.base.Transport.Reply.Lost;
import dev.partita.base.Transport.Reply.NotReached;
import dev.partita.base.Transport.Request;
import dev.partita.base.Transport.Responder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** What every {@link Transport} must hold. An implementation's test extends this. */
public abstract class TransportContract {
  /** Two nodes that know each other and are connected. */
  protected static final NodeId ALICE = new NodeId("alice");

  protected static final NodeId BOB = new NodeId("bob");

  /** A node that nobody knows. */
  protected static final NodeId STRANGER = new NodeId("stranger");

  private static final int ECHO = 1;
  private static final int OTHER = 65_535;
  private static final int LONG_MILLIS = 100_000;

  /** That of {@link #ALICE} or {@link #BOB}. */
  protected abstract Transport transport(NodeId node);

  /** Stops a node as an operator does. */
  protected abstract void stop(NodeId node);

  /** Lets time pass and the nodes work until {@code condition} holds; fails if it never does. */
  protected abstract void await(String what, BooleanSupplier condition);

  /** Takes the replies to one request. */
  protected static final class Replies implements Transport.ReplyCallback {
    private final List<Reply> all = new CopyOnWriteArrayList<>();
    private final Thread sender = Thread.currentThread();
    private volatile boolean sent;
    private volatile boolean early;

    @Override
    public void replied(Reply reply) {
      early |= !sent && Thread.currentThread().equals(sender);
      all.add(reply);
    }

    /** The only one; null if there is none yet. */
    public @Nullable Reply get() {
      assertTrue(all.size() <= 1, () -> "more than one reply: " + all);
      assertTrue(!early, "replied before send returned");
      return all.isEmpty() ? null : all.getFirst();
    }

    private boolean isThere() {
      return get() != null;
    }
  }

  /** Has Alice ask Bob. */
  protected final Replies ask(Request request) {
    return ask(BOB, request);
  }

  private Replies ask(NodeId to, Request request) {
    Replies replies = new Replies();
    transport(ALICE).send(to, request, replies);
    replies.sent = true;
    return replies;
  }

  /** Waits for the reply. */
  protected final Reply await(Replies replies) {
    await("a reply", replies::isThere);
    return Objects.requireNonNull(replies.get());
  }

  private void assertAnswer(byte[] expected, Replies replies) {
    assertArrayEquals(expected, assertInstanceOf(Answer.class, await(replies)).body());
  }

  private void echo() {
    transport(BOB)
        .receive(ECHO, (_, request, responder) -> responder.answer(request.body().clone()));
  }

  protected static byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private static Request echoOf(int length) {
    return new Request(ECHO, bytes(length), length, LONG_MILLIS);
  }

  @Test
  void aRequestGetsItsAnswer() {
    List<String> seen = new CopyOnWriteArrayList<>();
    transport(BOB)
        .receive(
            OTHER,
            (from, request, responder) -> {
              seen.add(
                  "%s %d %d %d %d"
                      .formatted(
                          from,
                          request.kind(),
                          request.body().length,
                          request.answerBytesMax(),
                          request.timeoutMillis()));
              responder.answer(new byte[] {7});
            });
    assertAnswer(new byte[] {7}, ask(new Request(OTHER, bytes(3), 50, LONG_MILLIS)));
    assertEquals(List.of("alice 65535 3 50 " + LONG_MILLIS), seen);
  }

  @Test
  void bothMayAsk() {
    echo();
    transport(ALICE).receive(ECHO, (_, _, responder) -> responder.answer(new byte[] {1}));
    Replies replies = new Replies();
    transport(BOB).send(ALICE, echoOf(9), replies);
    replies.sent = true;
    assertAnswer(new byte[] {1}, replies);
    assertAnswer(bytes(9), ask(echoOf(9)));
  }

  @Test
  void bodiesOfAnyLengthArriveAsTheyWere() {
    echo();
    for (int length : new int[] {0, 1, 32_767, 32_768, 32_769, 65_536, 1_000_003}) {
      assertAnswer(bytes(length), ask(echoOf(length)));
    }
    assertAnswer(bytes(10 << 20), ask(echoOf(10 << 20)));
  }

  @Test
  void theLongestRequestAndTheLongestAnswerPass() {
    transport(BOB)
        .receive(
            ECHO, (_, request, responder) -> responder.answer(new byte[request.answerBytesMax()]));
    int max = Transport.EXCHANGE_BYTES_MAX;
    assertAnswer(new byte[0], ask(new Request(ECHO, bytes(max), 0, LONG_MILLIS)));
    assertAnswer(new byte[max], ask(new Request(ECHO, new byte[0], max, LONG_MILLIS)));
    assertThrows(
        IllegalArgumentException.class, () -> new Request(ECHO, new byte[1], max, LONG_MILLIS));
  }

  @Test
  void manyAtATimeAreNotMixedUp() {
    List<Responder> responders = new ArrayList<>();
    transport(BOB)
        .receive(
            ECHO,
            (_, request, responder) -> {
              synchronized (responders) {
                responders.add(body -> responder.answer(request.body()));
              }
            });
    List<Replies> all = new ArrayList<>();
    for (int number = 0; number < 300; number++) {
      all.add(ask(echoOf(lengthOf(number))));
    }
    await(
        "all requests",
        () -> {
          synchronized (responders) {
            return responders.size() == 300;
          }
        });
    synchronized (responders) {
      responders.reversed().forEach(responder -> responder.answer(new byte[0]));
    }
    for (int number = 0; number < 300; number++) {
      assertAnswer(bytes(lengthOf(number)), all.get(number));
    }
  }

  /** Mostly short, now and then long. */
  private static int lengthOf(int number) {
    return number % 30 == 0 ? 100_000 + number : number;
  }

  @Test
  void anUnknownNodeIsNotReached() {
    assertEquals(new NotReached(Reason.UNKNOWN_NODE), await(ask(STRANGER, echoOf(1))));
  }

  @Test
  void aRequestThatNobodyReceivesIsNotReached() {
    assertEquals(new NotReached(Reason.NO_RECEIVER), await(ask(echoOf(1))));
    assertEquals(new NotReached(Reason.NO_RECEIVER), await(ask(echoOf(200_000))));
    echo();
    assertAnswer(bytes(1), ask(echoOf(1)));
  }

  @Test
  void aKindHasOneReceiver() {
    echo();
    assertThrows(IllegalStateException.class, this::echo);
    assertThrows(
        IllegalArgumentException.class, () -> transport(BOB).receive(65_536, (_, _, _) -> {}));
  }

  @Test
  void aRequestWithoutAnAnswerIsLostInTime() {
    AtomicInteger received = new AtomicInteger();
    List<Responder> late = new CopyOnWriteArrayList<>();
    transport(BOB)
        .receive(
            ECHO,
            (_, _, responder) -> {
              received.incrementAndGet();
              late.add(responder);
            });
    Replies replies = ask(new Request(ECHO, bytes(10), 10, 50));
    assertEquals(new Lost(Reason.TIMEOUT), await(replies));
    await("the request", () -> received.get() == 1);
    late.getFirst().answer(new byte[1]);
    late.clear();
    Replies next = ask(new Request(ECHO, bytes(10), 10, LONG_MILLIS));
    await("another request", () -> !late.isEmpty());
    late.getFirst().answer(new byte[2]);
    assertAnswer(new byte[2], next);
    assertEquals(new Lost(Reason.TIMEOUT), replies.get());
  }

  @Test
  void onlyTheFirstAnswerCounts() {
    transport(BOB)
        .receive(
            ECHO,
            (_, _, responder) -> {
              responder.answer(new byte[] {1});
              responder.answer(new byte[] {2});
            });
    Replies first = ask(echoOf(5));
    assertAnswer(new byte[] {1}, first);
    assertAnswer(new byte[] {1}, ask(echoOf(5)));
    assertAnswer(new byte[] {1}, first);
  }

  @Test
  void aReceiverThatFailsLosesTheRequestAndNoOther() {
    transport(BOB)
        .receive(
            ECHO,
            (_, request, responder) -> {
              if (request.body().length == 3) {
                throw new IllegalStateException("as the test wants it");
              }
              responder.answer(request.body());
            });
    assertEquals(new Lost(Reason.FAILED), await(ask(echoOf(3))));
    assertAnswer(bytes(4), ask(echoOf(4)));
  }

  @Test
  void anAnswerThatIsTooLongIsLost() {
    echo();
    Request request = new Request(ECHO, bytes(100), 99, LONG_MILLIS);
    assertEquals(new Lost(Reason.FAILED), await(ask(request)));
    assertAnswer(bytes(99), ask(echoOf(99)));
  }

  @Test
  void aReceivedBodyBelongsToItsReceiver() {
    byte[] sent = bytes(1_000);
    transport(BOB)
        .receive(
            ECHO,
            (_, request, responder) -> {
              byte[] body = request.body();
              byte[] answer = body.clone();
              body[0]++;
              responder.answer(answer);
            });
    Replies replies = ask(new Request(ECHO, sent, 1_000, LONG_MILLIS));
    assertAnswer(bytes(1_000), replies);
    assertArrayEquals(bytes(1_000), sent);
  }

  @Test
  void aNodeThatStopsAnswersWhatItHasAndTakesNoMore() {
    List<Responder> waiting = new CopyOnWriteArrayList<>();
    transport(BOB)
        .receive(
            ECHO,
            (_, _, responder) -> {
              waiting.add(responder);
              if (waiting.size() == 2) {
                waiting.forEach(each -> each.answer(new byte[] {5}));
              }
            });
    Replies first = ask(echoOf(10));
    Replies second = ask(echoOf(20));
    assertAnswer(new byte[] {5}, first);
    assertAnswer(new byte[] {5}, second);
    stop(BOB);
    assertInstanceOf(NotReached.class, await(ask(echoOf(30))));
    stop(ALICE);
    assertEquals(new NotReached(Reason.CLOSED), await(ask(echoOf(40))));
    assertEquals(2, waiting.size());
  }
}
