package dev.partita.server;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.cluster.ClusterAccess;
import dev.partita.cluster.ClusterConfiguration;
import dev.partita.cluster.ClusterMember;
import dev.partita.cluster.LeaderTransfer;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.metadata.CopyRate;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.placement.GroupMembers;
import dev.partita.peer.certificate.MutualTls;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.ratis.RatisLog;
import dev.partita.replication.ratis.RatisNode;
import dev.partita.replication.ratis.ReplicaHealth;
import dev.partita.replication.ratis.comparison.ComparisonResult;
import dev.partita.replication.ratis.config.LogBudget;
import dev.partita.replication.ratis.config.Member;
import dev.partita.replication.ratis.config.NodeSettings;
import dev.partita.replication.ratis.config.PeerSecurity;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.StorageException;
import dev.partita.storage.WritableStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The replicas of a node in a cluster. */
final class ReplicatedStores implements GroupStores {
  /** The directory of the replicated logs, in the data directory. */
  static final String LOGS = "logs";

  /** The memory of logs is divided among at least so many, that of the metadata included. */
  private static final int SHARES_MIN = 9;

  private static final long KEPT_BYTES = 1L << 30;
  private static final Duration KEPT_FOR = Duration.ofHours(4);

  /** Tests on starved machines may raise it. A shorter timeout would not outlast a read lease. */
  private final int electionMillis =
      Math.max(NodeSettings.ELECTION_MILLIS, Integer.getInteger("partita.test.election-millis", 0));

  private final ClusterLink link;
  private final RatisNode node;
  private final Member self;
  private final Limits limits;
  private final FileShares files;
  private final DiskSpace diskSpace;

  /** So many logs get an equal share of the memory; further ones get the smallest. */
  private volatile int shares;

  private final Map<Integer, RatisLog> logs = new ConcurrentHashMap<>();

  /** The members of groups that this node founds with others; empty otherwise. */
  private final Map<Integer, List<Member>> founding = new ConcurrentHashMap<>();

  /**
   * What the replicas may use together.
   *
   * @param replicasMax of data groups
   * @param groupsExpected data groups that will probably have a replica here
   * @param regions that share the heap
   */
  record Limits(
      int replicasMax, int groupsExpected, NodeMemory memory, int filesMax, int regions) {}

  /** Opens the store in a directory. */
  interface StoreOpener {
    WritableStore open(Path path, int filesMax, Consumer<DamagedFileException> damageListener);
  }

  /**
   * Listens for the logs of other nodes.
   *
   * @param unrepairable receives damage that no other replica can repair
   */
  ReplicatedStores(
      ClusterLink link,
      DataDirectory directory,
      StoreOpener storeOpener,
      Consumer<DamagedFileException> unrepairable,
      Limits limits,
      DiskSpace diskSpace,
      Clock clock,
      FatalErrorHandler fatalErrorHandler) {
    ClusterAccess access = link.access();
    ClusterConfiguration cluster = access.configuration();
    ClusterMember address = cluster.self();
    this.self =
        new Member(
            address.id().text(), access.seat().incarnation(), address.host(), address.logPort());
    this.link = link;
    this.limits = limits;
    this.diskSpace = diskSpace;
    int stored = directory.replicationGroupIds().size();
    this.shares = Math.max(SHARES_MIN, stored);
    this.files = new FileShares(limits.filesMax, Math.max(stored, limits.groupsExpected + 1));
    // The metadata group begins on all founders, and has fewer voters later if they are many.
    founding.put(0, access.founders().members().stream().map(ReplicatedStores::member).toList());
    this.node =
        RatisNode.start(
            new NodeSettings(
                link.identity().logId(),
                self,
                directory.path().resolve(LOGS),
                security(access.transport().tls()),
                budget(shares),
                electionMillis),
            link.peers(),
            directory,
            path ->
                storeOpener.open(path, files.each(), damage -> report(path, damage, unrepairable)),
            diskSpace,
            clock,
            fatalErrorHandler);
    node.lendToLogs(limits.memory.lentLogBytes() / limits.regions);
  }

  private LogBudget budget(int groups) {
    long planned = groups <= SHARES_MIN ? limits.memory.logBytes() : limits.memory.manyLogsBytes();
    long bytes = Math.max(planned, LogBudget.leastMemoryBytes(groups));
    return new LogBudget(groups, bytes, KEPT_BYTES, KEPT_FOR, CopyRate.DEFAULT_BYTES_PER_SECOND);
  }

  private void report(
      Path store, DamagedFileException damage, Consumer<DamagedFileException> unrepairable) {
    if (!node.storeDamaged(store, damage)) {
      unrepairable.accept(damage);
    }
  }

  /** Takes the format of entries and the rate of copies from the catalog from now on. */
  void follow(TableCatalog catalog) {
    node.useFormat(catalog::format);
    node.useCopyRate(() -> CopyRate.bytesPerSecond(catalog));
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
  public void expect(int dataGroups) {
    shares = Math.max(shares, dataGroups + 1);
    divide(dataGroups + 1);
  }

  private void divide(int stores) {
    files.divide(stores, logs.values().stream().map(RatisLog::store).toList());
    // A replica that is being deleted is no longer in logs, but counts until it is closed.
    int groups = Math.max(stores, node.groupCount() + 1);
    // A running log keeps the size of its segments, but its tail shrinks when others are added.
    node.useBudget(
        budget(groups <= shares ? shares : Math.max(shares, limits.replicasMax + 1)),
        budget(Math.max(shares, groups)));
  }

  @Override
  public Opened open(int groupId) {
    return open(groupId, founding.getOrDefault(groupId, List.of()));
  }

  private Opened open(int groupId, List<Member> founders) {
    divide(logs.size() + 1);
    RatisLog log = node.open(groupId, founders);
    // A data group's founders are in the order of its placement, with the preferred leader first.
    if (groupId > 0 && !founders.isEmpty() && !founders.getFirst().id().equals(self.id())) {
      node.deferFirstElection(log);
    }
    logs.put(groupId, log);
    return new Opened(log.store(), log);
  }

  @Override
  public Opened found(int groupId, List<ClusterNode> voters) {
    if (voters.stream()
        .noneMatch(voter ->
            voter.id().text().equals(self.id()) && voter.incarnation() == self.incarnation())) {
      throw new StorageException("this incarnation of the node is not among the founders", null);
    }
    return open(groupId, voters.stream().map(ReplicatedStores::member).toList());
  }

  @Override
  public boolean isEstablished(int groupId) {
    RatisLog log = logs.get(groupId);
    ReplicaHealth health = log == null ? null : log.health();
    return health != null && health.votes() && health.hasLeader() && health.appliedIndex() >= 0;
  }

  @Override
  public void deleteLeftovers(int groupId) {
    node.removeLeftovers(groupId);
  }

  @Override
  public void delete(int groupId) {
    logs.remove(groupId);
    // If it returns, it joins a group that is there.
    founding.remove(groupId);
    node.remove(groupId);
  }

  /** As {@link RatisNode#compare}. */
  ComparisonResult compare(int groupId) throws InterruptedException {
    return node.compare(groupId);
  }

  /** The free space above the watermark; empty if the file system does not tell. */
  OptionalLong freeBytes() {
    OptionalLong free = diskSpace.freeBytes();
    return free.isEmpty()
        ? free
        : OptionalLong.of(Math.max(0, free.getAsLong() - diskSpace.watermarkBytes()));
  }

  int incarnation() {
    return self.incarnation();
  }

  void handOverAll() {
    node.handOverAll();
  }

  /** The members of a group; null if it has no replica here. */
  @Nullable GroupMembers members(int groupId) {
    RatisLog log = logs.get(groupId);
    return log == null ? null : new RatisMembers(groupId, log, link);
  }

  private record RatisMembers(int group, RatisLog log, ClusterLink link) implements GroupMembers {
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
    public boolean hasFullDisk(ClusterNode node) {
      return log.fullDisks().contains(node.id().text());
    }

    @Override
    public boolean isBetterConnected(ClusterNode node, ClusterNode other) {
      return link.links().map().isBetterConnected(node.id(), other.id());
    }

    @Override
    public boolean isPinned() {
      LeaderTransfer transfer = link.transfer();
      return transfer != null && transfer.isPinned(group);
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
