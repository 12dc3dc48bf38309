package dev.partita.server.testcontrol;

import dev.partita.base.NodeId;
import dev.partita.base.ShiftableClock;
import dev.partita.base.Transport;
import dev.partita.engine.cluster.NodeCalls;
import dev.partita.engine.cluster.PeerMessage;
import dev.partita.engine.group.Groups;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.testcontrol.RequestFailures.Counter;
import dev.partita.engine.testcontrol.TestControls;
import dev.partita.storage.format.FieldReader;
import dev.partita.storage.format.FieldWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The test controls of all nodes. What is set here is set on the others before the caller hears of
 * it. Of failures, the node where they were set counts how many are left.
 */
public final class SharedControls {
  private static final Logger LOGGER = LoggerFactory.getLogger(SharedControls.class);

  private static final int KIND = PeerMessage.TEST_CONTROLS.kind();

  private static final int TIMEOUT_MILLIS = 5_000;

  /** Failures, delays and habits of a few hundred tables. */
  private static final int ANSWER_BYTES_MAX = 1 << 20;

  /** Fields of a request; one without any asks for all settings. */
  private static final int SET = 1;

  private static final int TAKE = 2;

  /** Fields of an answer. */
  private static final int NUMBER = 1;

  private static final int SETTINGS = 2;

  private static final int REFUSED = 3;

  /** Instead of a number of transactions: nothing was set. */
  public static final int TOO_MANY = -1;

  private final NodeSettings here;
  private final TableCatalog catalog;
  private final @Nullable Transport transport;

  /**
   * The controls of a node, which answers others from now on.
   *
   * @param node null outside a cluster
   * @param transport leads to the other nodes; null outside a cluster
   */
  public SharedControls(
      TestControls controls,
      ShiftableClock serviceClock,
      Groups groups,
      TableCatalog catalog,
      @Nullable NodeId node,
      @Nullable Transport transport) {
    this.here = new NodeSettings(controls, serviceClock, groups, catalog, node);
    this.catalog = catalog;
    this.transport = transport;
    if (transport != null) {
      transport.receive(KIND, (_, request, responder) -> receive(request, responder));
    }
  }

  /**
   * What became of a setting.
   *
   * @param released how many transactions continue because of it, on all nodes; {@link #TOO_MANY}
   *     if nothing was set because too much is set already
   * @param problem which nodes do not have it and why, for people; null if all have it
   */
  public record Result(int released, @Nullable String problem) {}

  /**
   * What is set on other nodes.
   *
   * @param settings of each node in turn, so that most are there several times; failures are there
   *     once, from the node that counts them
   * @param heldTransactions how many are paused there
   * @param problem which nodes did not answer and why; null if all did
   */
  public record Others(List<Setting> settings, int heldTransactions, @Nullable String problem) {}

  /** The node that counts the failures that are set here; null outside a cluster. */
  public @Nullable NodeId node() {
    return here.node();
  }

  /**
   * Sets something on this node and then on all others.
   *
   * @param end called once, on any thread, when each node has it or cannot get it
   */
  public void set(Setting setting, Consumer<Result> end) {
    int releasedHere = here.set(setting, this::counter);
    if (releasedHere == TOO_MANY) {
      end.accept(new Result(TOO_MANY, null));
      return;
    }
    ask(
        new FieldWriter().nested(SET, setting.toFields()),
        (answers, problems) -> {
          int released = releasedHere;
          for (Map.Entry<NodeId, FieldReader> answer : answers.entrySet()) {
            if (answer.getValue().has(REFUSED)) {
              problems.put(answer.getKey(), "too many failures are set there");
            }
            released += (int) answer.getValue().integer(NUMBER, 0);
          }
          end.accept(new Result(released, words(problems)));
        });
  }

  /** Asks the other nodes what is set there. */
  public void askOthers(Consumer<Others> end) {
    ask(
        new FieldWriter(),
        (answers, problems) -> {
          List<Setting> settings = new ArrayList<>();
          int held = 0;
          for (FieldReader answer : answers.values()) {
            held += (int) answer.integer(NUMBER, 0);
            answer.nested(SETTINGS).forEach(setting -> settings.add(Setting.of(setting)));
          }
          end.accept(new Others(settings, held, words(problems)));
        });
  }

  /** Sets here what is set on the other nodes, for a node that starts. Waits for their answers. */
  public void takeOver() {
    CompletableFuture<Others> answer = new CompletableFuture<>();
    askOthers(answer::complete);
    try {
      answer
          .get(2 * TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
          .settings()
          .forEach(setting -> here.set(setting, this::counter));
    } catch (TimeoutException | ExecutionException failed) {
      LOGGER.warn("Failed to fetch test controls from peers", failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Takes the answers of the nodes that gave one, and why the others did not. */
  private interface Answers {
    void accept(Map<NodeId, FieldReader> answers, Map<NodeId, String> problems);
  }

  private void ask(FieldWriter question, Answers end) {
    NodeCalls<FieldReader> calls = new NodeCalls<>();
    for (ClusterNode node : catalog.membership().members()) {
      if (transport != null && !node.id().equals(here.node())) {
        calls.send(
            transport,
            node.id(),
            new Transport.Request(KIND, question.toRecord(), ANSWER_BYTES_MAX, TIMEOUT_MILLIS),
            FieldReader::ofRecord);
      }
    }
    calls.whenDone((answers, failures) -> {
      Map<NodeId, String> problems = new TreeMap<>();
      failures.forEach((node, reason) -> problems.put(node, why(reason)));
      end.accept(answers, problems);
    });
  }

  private static String why(Transport.Reason reason) {
    return reason == Transport.Reason.NO_RECEIVER
        ? "it has no test controls, or does not have them yet"
        : reason.text();
  }

  private static @Nullable String words(Map<NodeId, String> problems) {
    return problems.isEmpty()
        ? null
        : problems.entrySet().stream()
            .map(problem -> problem.getKey() + " (" + problem.getValue() + ")")
            .collect(Collectors.joining(", "));
  }

  private void receive(Transport.Request request, Transport.Responder responder) {
    FieldReader question = FieldReader.ofRecord(request.body());
    if (question.has(TAKE)) {
      boolean isTaken =
          Setting.of(question.nested(TAKE).getFirst()) instanceof Setting.Failures failures
              && here.take(failures);
      responder.answer(new FieldWriter().integer(NUMBER, isTaken ? 1 : 0).toRecord());
      return;
    }
    // Snapshots are taken, and transactions continue: too much for a thread of the network.
    Thread.startVirtualThread(() -> responder.answer(answer(question).toRecord()));
  }

  private FieldWriter answer(FieldReader question) {
    FieldWriter answer = new FieldWriter();
    if (question.has(SET)) {
      int released = here.set(Setting.of(question.nested(SET).getFirst()), this::counter);
      return released == TOO_MANY ? answer.integer(REFUSED, 1) : answer.integer(NUMBER, released);
    }
    answer.integer(NUMBER, here.controls().heldTransactions().waitingCount());
    here.all().forEach(setting -> answer.nested(SETTINGS, setting.toFields()));
    return answer;
  }

  /** The way to failures that another node counts. They end with that node. */
  private Counter counter(Setting.Failures failures) {
    Transport others = Objects.requireNonNull(transport);
    NodeId node = Objects.requireNonNull(failures.countedBy());
    byte[] question = new FieldWriter().nested(TAKE, failures.toFields()).toRecord();
    return taken ->
        others.send(
            node,
            new Transport.Request(KIND, question, ANSWER_BYTES_MAX, TIMEOUT_MILLIS),
            reply ->
                taken.accept(
                    reply instanceof Transport.Reply.Answer(byte[] body)
                        && FieldReader.ofRecord(body).integer(NUMBER, 0) == 1));
  }
}
