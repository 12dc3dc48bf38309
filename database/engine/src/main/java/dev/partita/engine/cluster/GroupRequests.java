package dev.partita.engine.cluster;

import dev.partita.base.NodeId;
import dev.partita.base.Transport;
import dev.partita.base.Transport.Reply;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.placement.GroupHosts;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Carries the metadata leader's requests about groups to the nodes. Nothing is sent twice. */
public final class GroupRequests implements GroupHosts {
  private static final int CAPACITY = 1;
  private static final int FOUND = 2;
  private static final int INSPECT = 3;
  private static final int DONE = 0;
  private static final int FAILED = 1;

  private static final int TIMEOUT_MILLIS = 5_000;

  /** A node creates one replica at a time. */
  private static final int FOUND_TIMEOUT_MILLIS = 45_000;

  private static final int REASON_LENGTH_MAX = 500;
  private static final int ANSWER_BYTES_MAX = 4 * REASON_LENGTH_MAX;

  private final NodeId here;
  private final GroupHosts local;
  private final Transport transport;

  /** From now on, {@code local} answers for this node. */
  public GroupRequests(NodeId here, GroupHosts local, Transport transport) {
    this.here = here;
    this.local = local;
    this.transport = transport;
    transport.receive(
        PeerMessage.GROUPS.kind(),
        (_, request, responder) -> {
          var _ =
              execute(request.body())
                  .thenApply(answer -> answer.apply(new MessageWriter().number(DONE)))
                  .exceptionally(
                      failure -> new MessageWriter().number(FAILED).text(reason(failure)))
                  .thenAccept(answer -> responder.answer(answer.toMessage()));
        });
  }

  private record Question(int kind, int group, List<ClusterNode> voters) {
    byte[] encode() {
      MessageWriter out = new MessageWriter().number(kind).number(group).number(voters.size());
      for (ClusterNode voter : voters) {
        out.text(voter.id().text()).number(voter.incarnation());
        out.text(voter.host()).number(voter.port());
      }
      return out.toMessage();
    }

    static Question read(MessageReader in) {
      return new Question(in.count(), in.count(), in.list(() -> voter(in)));
    }

    private static ClusterNode voter(MessageReader in) {
      NodeId id = new NodeId(in.text());
      return new ClusterNode(
          id, in.count(), 0, "", in.text(), in.count(), ClusterNode.State.ACTIVE);
    }
  }

  private CompletableFuture<UnaryOperator<MessageWriter>> execute(byte[] body) {
    Question question;
    try {
      question = MessageReader.read(body, Question::read);
    } catch (MalformedMessageException malformed) {
      return CompletableFuture.failedFuture(malformed);
    }
    return switch (question.kind) {
      case CAPACITY ->
          local
              .capacity(here)
              .thenApply(its -> out -> out.number(its.replicasMax()).number(its.lastGroup()));
      case FOUND -> local.found(here, question.group, question.voters).thenApply(_ -> out -> out);
      case INSPECT ->
          local.inspect(here, question.group).thenApply(state -> out -> out.text(state.name()));
      default -> CompletableFuture.failedFuture(new IOException("unknown request"));
    };
  }

  private static String reason(Throwable failure) {
    String reason =
        String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
    return reason.substring(0, Math.min(reason.length(), REASON_LENGTH_MAX));
  }

  @Override
  public CompletableFuture<Capacity> capacity(NodeId node) {
    return node.equals(here)
        ? local.capacity(node)
        : ask(
            node, new Question(CAPACITY, 0, List.of()), in -> new Capacity(in.count(), in.count()));
  }

  @Override
  public CompletableFuture<Boolean> found(NodeId node, int group, List<ClusterNode> voters) {
    return node.equals(here)
        ? local.found(node, group, voters)
        : ask(node, new Question(FOUND, group, voters), _ -> true);
  }

  @Override
  public CompletableFuture<ReplicaState> inspect(NodeId node, int group) {
    return node.equals(here)
        ? local.inspect(node, group)
        : ask(node, new Question(INSPECT, group, List.of()), in -> ReplicaState.valueOf(in.text()));
  }

  private <T> CompletableFuture<T> ask(
      NodeId node, Question question, Function<MessageReader, T> answer) {
    CompletableFuture<Reply> replied = new CompletableFuture<>();
    transport.send(
        node,
        new Transport.Request(
            PeerMessage.GROUPS.kind(),
            question.encode(),
            ANSWER_BYTES_MAX,
            question.kind == FOUND ? FOUND_TIMEOUT_MILLIS : TIMEOUT_MILLIS),
        replied::complete);
    return replied.thenCompose(reply ->
        switch (reply) {
          case Reply.Answer(byte[] body) ->
              MessageReader.read(
                  body,
                  in ->
                      in.count() == DONE
                          ? CompletableFuture.completedFuture(answer.apply(in))
                          : GroupRequests.<T>failed(node, in.text()));
          case Reply.NotReached(Transport.Reason reason) -> failed(node, reason.text());
          case Reply.Lost(Transport.Reason reason) -> failed(node, reason.text());
        });
  }

  private static <T> CompletableFuture<T> failed(NodeId node, String reason) {
    return CompletableFuture.failedFuture(new IOException("node " + node + ": " + reason));
  }
}
