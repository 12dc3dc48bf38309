package dev.partita.backup.sharing;

import dev.partita.backup.sharing.StoreProbes.Answer;
import dev.partita.base.NodeId;
import dev.partita.engine.feed.Blocking;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The answers of other nodes to one request.
 *
 * @param needed how many must have seen the probe
 */
record Poll(Map<NodeId, Answer> answers, int needed) {
  /** Blocks until enough nodes agree or all have answered, so a frozen one rarely delays it. */
  static Poll take(StoreProbes probes, Collection<NodeId> nodes, long probe, int needed)
      throws IOException {
    Map<NodeId, Answer> answers = new TreeMap<>();
    CompletableFuture<Poll> result = new CompletableFuture<>();
    for (NodeId node : nodes) {
      probes.ask(
          node,
          probe,
          answer -> {
            synchronized (answers) {
              answers.put(node, answer);
              Poll poll = new Poll(new TreeMap<>(answers), needed);
              if (poll.isWon() || answers.size() == nodes.size()) {
                result.complete(poll);
              }
            }
          });
    }
    return Blocking.await(() -> result);
  }

  /** The nodes that have seen the probe. */
  Map<NodeId, Answer> witnesses() {
    Map<NodeId, Answer> witnesses = new TreeMap<>(answers);
    witnesses.values().removeIf(answer -> !(answer instanceof Answer.Seen));
    return witnesses;
  }

  private boolean isWon() {
    return witnesses().size() >= needed;
  }

  private String nodes(Class<? extends Answer> kind) {
    return answers.keySet().stream()
        .filter(node -> kind.isInstance(answers.get(node)))
        .map(NodeId::text)
        .collect(Collectors.joining(" and "));
  }

  /** Why the node that asked must not use its store; null if it may. */
  @Nullable IOException refusal(NodeId asker) {
    if (isWon()) {
      return null;
    }
    String others = nodes(Answer.Missing.class);
    if (!others.isEmpty()) {
      String silent = nodes(Answer.Unknown.class);
      String doubt =
          silent.isEmpty() ? "" : ", and either may be wrong while " + silent + " cannot compare";
      return new StrayStoreException(
          "node %s has another object store than %s%s; check object-store and archive-bucket"
              .formatted(asker, others, doubt));
    }
    String reasons =
        answers.entrySet().stream()
            .filter(each -> each.getValue() instanceof Answer.Unknown)
            .map(each -> each.getKey() + ": " + ((Answer.Unknown) each.getValue()).reason())
            .collect(Collectors.joining("; "));
    return new IOException(
        "node %s failed to compare its object store with the others (%s)"
            .formatted(asker, reasons));
  }
}
