package dev.partita.engine.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.base.Transport.Reason;
import dev.partita.base.Transport.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class NodeCallsTest {
  private final NodeCalls<Integer> calls = new NodeCalls<>();
  private final List<String> results = new ArrayList<>();

  private static final class HeldTransport implements Transport {
    final List<ReplyCallback> callbacks = new ArrayList<>();

    @Override
    public void send(NodeId to, Request request, ReplyCallback callback) {
      callbacks.add(callback);
    }

    @Override
    public void receive(int kind, Receiver receiver) {}
  }

  private void collect() {
    calls.whenDone((answers, failures) -> results.add(answers + " " + failures));
  }

  @Test
  void reportsSortedAnswersAndFailuresAfterTheLastReply() {
    HeldTransport transport = new HeldTransport();
    Transport.Request request = new Transport.Request(1, new byte[0], 10, 1);
    calls.expect(new NodeId("d")).accept(7);
    for (String node : List.of("c", "b", "a")) {
      calls.send(transport, new NodeId(node), request, body -> body.length);
    }
    collect();
    transport.callbacks.get(0).replied(new Reply.Lost(Reason.TIMEOUT));
    transport.callbacks.get(1).replied(new Reply.NotReached(Reason.NO_RECEIVER));
    assertEquals(List.of(), results);

    transport.callbacks.get(2).replied(new Reply.Answer(new byte[3]));
    assertEquals(List.of("{a=3, d=7} {b=NO_RECEIVER, c=TIMEOUT}"), results);
  }

  @Test
  void waitsForAnExpectedAnswerAndOmitsNull() {
    Consumer<@Nullable Integer> late = calls.expect(new NodeId("a"));
    collect();
    assertEquals(List.of(), results);

    late.accept(null);
    assertEquals(List.of("{} {}"), results);
  }

  @Test
  void endsImmediatelyWithoutNodes() {
    collect();
    assertEquals(List.of("{} {}"), results);
  }
}
