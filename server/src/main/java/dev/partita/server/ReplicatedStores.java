package dev.partita.server;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.placement.GroupMembers;
import dev.partita.peer.certificate.MutualTls;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.ratis.LogBudget;
import dev.partita.replication.ratis.Member;
import dev.partita.replication.ratis.NodeSettings;
import dev.partita.replication.ratis.PeerSecurity;
import dev.partita.replication.ratis.RatisLog;
import dev.partita.replication.ratis.RatisNode;
import dev.partita.server.cluster.ClusterAccess;
import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.cluster.ClusterMember;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.WritableStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The replicas of a node in a cluster. */
final class ReplicatedStores implements GroupStores {
  /** The directory of the replicated logs, in the data directory. */
  static final String LOGS = "logs";

  /** One more for the metadata. */
  private static final int GROUPS_MAX = 9;

  private static final long KEPT_BYTES = 1L << 30;
  private static final Duration KEPT_FOR = Duration.ofHours(4);
  private static final long COPY_BYTES_PER_SECOND = 100L << 20;

  private final RatisNode node;
  private final Map<Integer, RatisLog> logs = new ConcurrentHashMap<>();

  /** The members of groups that this node founds with others; empty otherwise. */
  private final Map<Integer, List<Member>> founding = new ConcurrentHashMap<>();

  /**
   * Listens for the logs of other nodes.
   *
   * @param storeOpener opens the store in a directory, with a listener for damage
   * @param unrepairable receives damage that no other replica can repair
   * @param logBytes the memory that the logs may take
   */
  ReplicatedStores(
      ClusterLink link,
      DataDirectory directory,
      BiFunction<Path, Consumer<DamagedFileException>, WritableStore> storeOpener,
      Consumer<DamagedFileException> unrepairable,
      long logBytes,
      DiskSpace diskSpace,
      Clock clock,
      FatalErrorHandler fatalErrorHandler) {
    ClusterAccess access = link.access();
    ClusterConfiguration cluster = access.configuration();
    ClusterMember self = cluster.self();
    // The metadata group begins on all founders, and has fewer voters later if they are many.
    founding.put(0, access.founders().members().stream().map(ReplicatedStores::member).toList());
    this.node =
        RatisNode.start(
            new NodeSettings(
                link.identity().logId(),
                new Member(
                    self.id().text(), access.seat().incarnation(), self.host(), self.logPort()),
                directory.path().resolve(LOGS),
                security(access.transport().tls()),
                new LogBudget(GROUPS_MAX, logBytes, KEPT_BYTES, KEPT_FOR, COPY_BYTES_PER_SECOND),
                NodeSettings.ELECTION_MILLIS),
            link.peers(),
            directory,
            path -> storeOpener.apply(path, damage -> report(path, damage, unrepairable)),
            diskSpace,
            clock,
            fatalErrorHandler);
  }

  private void report(
      Path store, DamagedFileException damage, Consumer<DamagedFileException> unrepairable) {
    if (!node.storeDamaged(store, damage)) {
      unrepairable.accept(damage);
    }
  }

  /** A live view of the open replicas, by group. */
  Map<Integer, RatisLog> logs() {
    return Collections.unmodifiableMap(logs);
  }

  private static Member member(ClusterNode node) {
    return new Member(node.id().text(), node.incarnation(), node.host(), node.port() + 1);
  }

  /** Groups that are opened from now on are founded together with the nodes that a plan names. */
  void found(Membership plan) {
    plan.placements()
        .forEach((group, placement) ->
            founding.put(
                group,
                placement.nodes().stream()
                    .map(node -> member(Objects.requireNonNull(plan.find(node))))
                    .toList()));
  }

  private static PeerSecurity security(@Nullable MutualTls tls) {
    return tls == null
        ? new PeerSecurity.Plain()
        : new PeerSecurity.MutualTls(tls.keys(), tls.trust());
  }

  @Override
  public Opened open(int groupId, int filesMax) {
    RatisLog log = node.open(groupId, founding.getOrDefault(groupId, List.of()));
    logs.put(groupId, log);
    return new Opened(log.store(), log);
  }

  /** Closes a replica and deletes all that it holds. */
  void delete(int groupId) {
    logs.remove(groupId);
    // If it returns, it joins a group that is there.
    founding.remove(groupId);
    node.remove(groupId);
  }

  void handOverAll() {
    node.handOverAll();
  }

  /** The members of a group; null if it has no replica here. */
  @Nullable GroupMembers members(int groupId) {
    RatisLog log = logs.get(groupId);
    return log == null ? null : new RatisMembers(log);
  }

  private record RatisMembers(RatisLog log) implements GroupMembers {
    private static Set<Replica> replicas(List<Member> members) {
      return members.stream()
          .map(member -> new Replica(new NodeId(member.id()), member.incarnation()))
          .collect(Collectors.toUnmodifiableSet());
    }

    private static List<Member> members(Collection<ClusterNode> nodes) {
      return nodes.stream().map(ReplicatedStores::member).toList();
    }

    @Override
    public boolean isLeading() {
      return log.leads();
    }

    @Override
    public Set<Replica> voters() {
      return replicas(log.members().voters());
    }

    @Override
    public Set<Replica> learners() {
      return replicas(log.members().learners());
    }

    @Override
    public CompletableFuture<@Nullable Void> change(
        Collection<ClusterNode> voters, Collection<ClusterNode> learners) {
      return log.changeMembers(members(voters), members(learners));
    }

    @Override
    public CompletableFuture<Boolean> handOver(ClusterNode to) {
      return log.handOver(member(to));
    }

    @Override
    public boolean isSlow(ClusterNode voter) {
      return log.isSlow(member(voter));
    }

    @Override
    public boolean isRemoved(Collection<ClusterNode> others) {
      return log.isRemoved(members(others));
    }
  }

  @Override
  public void close() {
    node.close();
    logs.values().forEach(log -> log.store().close());
    logs.clear();
  }
}
