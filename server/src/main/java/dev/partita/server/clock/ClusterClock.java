package dev.partita.server.clock;

import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.base.time.ConfirmedClock;
import dev.partita.engine.cluster.NodeCalls;
import dev.partita.engine.cluster.PeerMessage;
import dev.partita.peer.PeerNetwork;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Passes a hold of deletion to new nodes, and an operator's confirmation to all nodes. */
public record ClusterClock(ConfirmedClock clock, PeerNetwork network) {
  private static final int KIND = PeerMessage.CLOCK.kind();
  private static final int ANSWER_BYTES_MAX = 256;
  private static final int TIMEOUT_MILLIS = 10_000;

  /** In a request: the time that an operator has confirmed. */
  private static final int CONFIRMED = 1;

  /** In a response: the last known time, if deletion is held. */
  private static final int HELD = 2;

  /** Answers other nodes from now on. */
  public void serve() {
    network.receive(
        KIND,
        (_, request, responder) -> {
          FieldReader question = FieldReader.ofRecord(request.body());
          // A confirmation waits for the disk.
          Thread.startVirtualThread(() -> responder.answer(answer(question)));
        });
  }

  private byte[] answer(FieldReader question) {
    if (question.has(CONFIRMED) && clock.agreesWith(question.integer(CONFIRMED, 0))) {
      clock.confirm();
    }
    FieldWriter answer = new FieldWriter();
    clock.heldMillis().ifPresent(millis -> answer.integer(HELD, millis));
    return answer.toRecord();
  }

  /**
   * Holds deletion if this node has no record of its clock and another node holds it. Otherwise a
   * new node would trust the majority's wrong time, and delete by it as a leader.
   */
  public void inherit() throws InterruptedException {
    if (clock.hasHistory()) {
      return;
    }
    CountDownLatch done = new CountDownLatch(1);
    Map<NodeId, FieldReader> answers = new TreeMap<>();
    ask(network.states().keySet().stream().map(NodeId::new).toList(), new FieldWriter())
        .whenDone((received, _) -> {
          answers.putAll(received);
          done.countDown();
        });
    if (done.await(2L * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
      answers.values().stream()
          .filter(answer -> answer.has(HELD))
          .mapToLong(answer -> answer.integer(HELD, 0))
          .min()
          .ifPresent(clock::inherit);
    }
  }

  /**
   * Confirms a time on other nodes.
   *
   * @param result receives the reason for each node that may still hold deletion; must not block
   */
  public void confirm(Collection<NodeId> nodes, long millis, Consumer<Map<NodeId, String>> result) {
    ask(nodes, new FieldWriter().integer(CONFIRMED, millis))
        .whenDone((answers, failures) -> {
          Map<NodeId, String> reasons = new TreeMap<>();
          failures.forEach((node, reason) -> reasons.put(node, reason.text()));
          answers.forEach((node, answer) -> {
            if (answer.has(HELD)) {
              reasons.put(node, "its time differs");
            }
          });
          result.accept(reasons);
        });
  }

  private NodeCalls<FieldReader> ask(Collection<NodeId> nodes, FieldWriter question) {
    Transport.Request request =
        new Transport.Request(KIND, question.toRecord(), ANSWER_BYTES_MAX, TIMEOUT_MILLIS);
    NodeCalls<FieldReader> calls = new NodeCalls<>();
    nodes.forEach(node -> calls.send(network, node, request, FieldReader::ofRecord));
    return calls;
  }
}
