package dev.partita.engine.balance;

import dev.partita.base.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What the balancer asks of nodes. Futures complete within seconds, empty without an answer. */
interface LoadSource {

  /** The report of a node on its replicas of some groups. */
  CompletableFuture<Optional<NodeReport>> report(
      NodeId node, List<Integer> groups, long periodMillis);

  /** The key at which to split a partition, from the leader of its group. */
  CompletableFuture<Optional<byte[]>> cut(
      NodeId leader, int group, long partition, boolean isByLoad);
}
