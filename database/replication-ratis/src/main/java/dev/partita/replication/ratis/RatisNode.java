package dev.partita.replication.ratis;

import dev.partita.base.Clock;
import dev.partita.base.Format;
import dev.partita.base.Invariant;
import dev.partita.base.InvariantBrokenException;
import dev.partita.base.RandomSource;
import dev.partita.base.ThreadScheduler;
import dev.partita.replication.BrokenInvariants;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.ratis.comparison.ComparisonResult;
import dev.partita.replication.ratis.config.AppendChannel;
import dev.partita.replication.ratis.config.LogBudget;
import dev.partita.replication.ratis.config.Member;
import dev.partita.replication.ratis.config.NodeSettings;
import dev.partita.replication.ratis.config.Peers;
import dev.partita.replication.ratis.connection.TrustWatch;
import dev.partita.replication.ratis.divergence.Divergence;
import dev.partita.replication.ratis.divergence.ReplicaComparison;
import dev.partita.replication.ratis.division.RaftDivision;
import dev.partita.replication.ratis.division.RaftMember;
import dev.partita.replication.ratis.division.SilentConnections;
import dev.partita.replication.ratis.election.FirstElection;
import dev.partita.replication.ratis.election.LostLeaders;
import dev.partita.replication.ratis.follower.DirectAppends;
import dev.partita.replication.ratis.follower.FollowerWatch;
import dev.partita.replication.ratis.follower.OrderedRequests;
import dev.partita.replication.ratis.follower.RequestGuard;
import dev.partita.replication.ratis.integrity.Quarantine;
import dev.partita.replication.ratis.node.ComparisonQueue;
import dev.partita.replication.ratis.node.Downloads;
import dev.partita.replication.ratis.node.FullDisks;
import dev.partita.replication.ratis.node.LogRetention;
import dev.partita.replication.ratis.node.NodeContext;
import dev.partita.replication.ratis.node.ProcessorPressure;
import dev.partita.replication.ratis.node.RaftFiles;
import dev.partita.replication.ratis.node.RoundLimit;
import dev.partita.replication.ratis.node.VerificationRate;
import dev.partita.replication.ratis.repair.Scrub;
import dev.partita.replication.ratis.retention.PurgedSegments;
import dev.partita.replication.ratis.store.ReplicaStore;
import dev.partita.replication.ratis.transport.DirectLink;
import dev.partita.replication.ratis.transport.ServerDecorator;
import dev.partita.replication.ratis.workaround.GrpcLogHandler;
import dev.partita.replication.ratis.workaround.PeerAddresses;
import dev.partita.replication.ratis.workaround.RatisVersion;
import dev.partita.replication.ratis.workaround.ServerProperties;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.Directories;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.StorageException;
import dev.partita.storage.WritableStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerRpcWithProxy;
import org.apache.ratis.statemachine.StateMachine;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's part in a cluster's replicated logs: one Raft server, one port, and the logs of all
 * groups that have a replica here. Thread-safe.
 */
public final class RatisNode implements AutoCloseable {
  /** What takes more time is done in one tick of so many. */
  private static final int TICKS_PER_SLOW_TICK = 5;

  /** The system counts processor time in steps of 10 ms, so one tick would be too short. */
  private static final int TICKS_OF_PRESSURE = 2;

  private static final Logger LOGGER = LoggerFactory.getLogger(RatisNode.class);
  private static final long SCRUB_POLL_MILLIS = 1_000;

  static {
    GrpcLogHandler.install();
    TrustWatch.disableResumption();
  }

  private static final int COPIES_MAX = 2;

  private final NodeContext context;
  private final ThreadScheduler scheduler;
  private final ThreadScheduler background;
  private final ThreadScheduler flushing;
  private final ThreadScheduler connecting;
  private final RaftServer server;
  private final SilentConnections silentConnections;
  private final LostLeaders lostLeaders;
  private final ThreadScheduler scrubbing;
  private final ThreadScheduler comparing;

  /** Not the shared scheduler, whose threads can wait for another group's store. */
  private final ThreadScheduler electing;

  private final PeerAddresses addresses;
  private final TrustWatch trust;
  private final ProcessorPressure pressure = new ProcessorPressure();
  private final Map<RaftGroupId, RatisLog> groups = new ConcurrentHashMap<>();

  private long ticks;
  private volatile boolean closed;

  private RatisNode(
      NodeSettings settings,
      Peers peers,
      DataDirectory directory,
      Function<Path, ? extends WritableStore> storeOpener,
      DiskSpace diskSpace,
      Clock clock,
      FatalErrorHandler fatalErrorHandler)
      throws IOException {
    int processors = Runtime.getRuntime().availableProcessors();
    // The groups of a node grow with its processors, and a flush holds its thread until it is done.
    int threads = Math.clamp(processors / 4, 2, 16);
    this.scheduler = BrokenInvariants.scheduler("replication", threads, fatalErrorHandler);
    this.background = BrokenInvariants.scheduler("replication-disk", 1, fatalErrorHandler);
    this.connecting = BrokenInvariants.scheduler("replication-connections", 1, fatalErrorHandler);
    this.flushing = BrokenInvariants.scheduler("replication-flush", threads, fatalErrorHandler);
    this.scrubbing = BrokenInvariants.scheduler("replication-scrub", 1, fatalErrorHandler);
    this.comparing = BrokenInvariants.scheduler("replication-compare", 1, fatalErrorHandler);
    this.electing = BrokenInvariants.scheduler("replication-elections", 1, fatalErrorHandler);
    RaftProperties properties = ServerProperties.of(settings);
    LogRetention retention = new LogRetention(settings.budget(), diskSpace);
    this.context =
        new NodeContext(
            settings,
            new AtomicReference<>(settings.budget()),
            new AtomicReference<>(Format.OLDEST_RUNNING::number),
            retention,
            new Downloads(diskSpace, retention::lentBytes, clock),
            peers,
            directory,
            storeOpener,
            properties,
            ServerProperties.parameters(settings.security()),
            new Semaphore(COPIES_MAX),
            new ComparisonQueue(),
            new VerificationRate(processors),
            new RoundLimit(processors, pressure::isHigh, Clock.SYSTEM),
            diskSpace,
            new FullDisks(settings.self(), diskSpace, peers),
            clock,
            RandomSource.SYSTEM,
            scheduler,
            background,
            flushing,
            comparing,
            fatalErrorHandler);
    this.lostLeaders = new LostLeaders(context, this::members);
    this.trust = new TrustWatch(settings.security());
    RequestGuard guard = new RequestGuard(settings.self(), peers, this::receiver);
    GrpcConfigKeys.Server.setServicesCustomizer(
        context.parameters(),
        (builder, types) -> trust.watch(builder).intercept(guard).addTransportFilter(lostLeaders));
    Directories.createDurably(settings.logDirectory());
    // A directory that is not there: groups begin when they are opened, each for itself.
    ServerProperties.setDirectory(properties, settings.logDirectory().resolve("none"));
    this.server = newServer(guard);
    ServerProperties.setDirectory(properties, settings.logDirectory());
    this.silentConnections = new SilentConnections(server.getServerRpc(), connecting);
    this.addresses =
        new PeerAddresses(
            ((RaftServerRpcWithProxy<?, ?>) server.getServerRpc()).getProxies(), peers, connecting);
  }

  private RaftServer newServer(RequestGuard guard) throws IOException {
    AppendChannel channel = context.peers().appendChannel();
    DirectAppends direct =
        channel == null
            ? null
            : new DirectAppends(channel, context.settings().electionMillis(), scheduler, pressure);
    if (direct != null) {
      context.parameters().put(DirectLink.PARAMETER, direct, DirectLink.class);
    }
    ServerDecorator ordered = ratis -> OrderedRequests.around(ratis, this::receiver);
    context.parameters().put(ServerDecorator.PARAMETER, ordered, ServerDecorator.class);
    RaftServer built =
        RaftServer.newBuilder()
            .setServerId(context.self().raftId())
            .setStateMachineRegistry(this::stateMachine)
            .setProperties(context.properties())
            .setParameters(context.parameters())
            .build();
    if (direct != null) {
      direct.listen(guard, this::receiver);
    }
    return built;
  }

  /**
   * Listens for other nodes. No group takes part before it is opened.
   *
   * @param directory where the stores of groups lie
   * @param storeOpener opens the store in a directory with {@code Durability.LOGGED}
   * @param diskSpace of the stores and logs
   * @throws StorageException if the port or the log directory cannot be used
   */
  public static RatisNode start(
      NodeSettings settings,
      Peers peers,
      DataDirectory directory,
      Function<Path, ? extends WritableStore> storeOpener,
      DiskSpace diskSpace,
      Clock clock,
      FatalErrorHandler fatalErrorHandler) {
    try {
      RatisVersion.check();
      // Ratis would end the process without a word if its port were taken.
      checkIsFree(settings.self());
      RatisNode node =
          new RatisNode(
              settings, peers, directory, storeOpener, diskSpace, clock, fatalErrorHandler);
      node.server.start();
      node.scheduler.schedule(node::tick, NodeContext.TICK_MILLIS);
      node.scrubbing.execute(node::scrub);
      node.electing.execute(node::startElections);
      return node;
    } catch (IOException e) {
      throw new StorageException(
          "node " + settings.self().id() + " failed to listen at " + settings.self().address(), e);
    }
  }

  private static void checkIsFree(Member self) throws IOException {
    new ServerSocket(self.port(), 1, InetAddress.getByName(self.host())).close();
  }

  /**
   * Opens the replica of a group on this node, whose log then begins. A replica with damaged files
   * is fenced, and rebuilt in the background.
   *
   * @param members the nodes that found the group, the same on each of them, while it is new; none
   *     if this node joins a group that others will add it to. Later the group knows its members
   * @throws StorageException if the store or the log cannot be opened
   */
  public RatisLog open(int groupId, List<Member> members) {
    RaftGroupId id = context.raftId(groupId);
    RatisLog earlier = groups.get(id);
    if (earlier != null && earlier.components.lifeCycle.isClosed()) {
      // Its close failed, as it does while the disk is stalled.
      earlier.close();
      earlier.store().close();
    }
    Invariant.check(!groups.containsKey(id), "group is open", "id", groupId);
    if (groups.size() >= context.budget().groupsMax()) {
      throw new StorageException(
          "this node carries %d groups and no more".formatted(context.budget().groupsMax()), null);
    }
    ReplicaStore store = ReplicaStore.open(context, groupId);
    RaftDivision division = new RaftDivision(context, server, groupId, members, store.replica());
    RatisLog log = new RatisLog(context, groupId, store, division, () -> groups.remove(id));
    groups.put(id, log);
    try {
      log.open(store.fault());
      return log;
    } catch (RuntimeException e) {
      log.close();
      log.store().close();
      throw e;
    }
  }

  /** The replicas that count against {@link LogBudget#groupsMax}, including closing ones. */
  public int groupCount() {
    return groups.size();
  }

  /** Leaves the first election of a group that was just founded to another node, if it comes. */
  public void deferFirstElection(RatisLog log) {
    FirstElection.defer(context, log.components.leadership, log.components.lifeCycle);
  }

  /**
   * Changes the budget. Logs that are running retain fewer or more entries from now on, but keep
   * the size of their segments until they start again.
   *
   * @param tail limits what the logs retain
   */
  public void useBudget(LogBudget budget, LogBudget tail) {
    ServerProperties.setLog(context.properties(), budget);
    context.currentBudget().set(budget);
    context.retention().useTail(tail);
  }

  /** Sets the heap with which all logs together may retain more for lagging voters. */
  public void lendToLogs(long heapBytes) {
    context.retention().lend(heapBytes);
  }

  /** Follows the format that the cluster writes. Until then, entries have the oldest that runs. */
  public void useFormat(IntSupplier format) {
    context.currentFormat().set(format);
  }

  /** Overrides {@link LogBudget#copyBytesPerSecond}. It is asked for each piece of a snapshot. */
  public void useCopyRate(LongSupplier bytesPerSecond) {
    context.downloads().useRate(bytesPerSecond);
  }

  /**
   * Reports damage in the store in {@code directory}. Does not block or read the store.
   *
   * @return false if the store belongs to the only replica of a group, which cannot be repaired
   */
  public boolean storeDamaged(Path directory, DamagedFileException damage) {
    return groups.values().stream()
        .filter(log -> log.components.repair.storeDirectory().equals(directory))
        .allMatch(log -> log.components.storeDamaged(directory, damage));
  }

  /**
   * Compares the stores of a group's replicas, and has a minority that differs rebuilt. This node
   * needs no replica of the group. Blocks until the replicas have read everything, at a limited
   * rate.
   */
  public ComparisonResult compare(int groupId) throws InterruptedException {
    RatisLog log = groups.get(context.raftId(groupId));
    List<Member> candidates = log == null ? context.peers().all() : log.possibleLeaders();
    return ReplicaComparison.run(context, groupId, candidates);
  }

  private @Nullable FollowerWatch receiver(RaftGroupId id) {
    RatisLog log = groups.get(id);
    return log == null ? null : log.components.followerWatch;
  }

  private void startElections() {
    for (RaftMember member : members()) {
      try {
        member.order.tick();
      } catch (RuntimeException defect) {
        failed("an election of group " + member.groupId(), defect);
      }
    }
    if (!closed) {
      electing.schedule(this::startElections, NodeContext.TICK_MILLIS);
    }
  }

  private void scrub() {
    Scrub.runNext(groups.values().stream().map(log -> log.components.scrub).toList());
    scrubbing.schedule(this::scrub, SCRUB_POLL_MILLIS);
  }

  /**
   * Closes the replica of a group on this node, with its store, and deletes all that it holds. The
   * group should have other members by then.
   */
  public void remove(int groupId) {
    RatisLog group = groups.get(context.raftId(groupId));
    if (group != null) {
      group.close();
      group.store().close();
    }
    RaftFiles.delete(PurgedSegments.directoryIn(context.logDirectory(groupId)));
    Divergence.beforeRemoval(context, groupId);
    RaftFiles.delete(context.path("compared", groupId));
    RaftFiles.delete(context.path("scrubbed", groupId));
    // The log first: a store without a log is noticed.
    RaftFiles.delete(context.logDirectory(groupId));
    context.directory().removeGroup(groupId);
    RaftFiles.delete(context.path("replicas", groupId));
    RaftFiles.delete(context.path("incoming", groupId));
  }

  /**
   * Deletes what repairs and snapshots have left of a replica that was {@link #remove}d, except for
   * the preserved files of diverged replicas.
   */
  public void removeLeftovers(int groupId) {
    try {
      Quarantine.deleteUnpreserved(context.path("quarantine", groupId));
    } catch (IOException failed) {
      throw new StorageException("failed to empty the quarantine of group " + groupId, failed);
    }
    for (String kind : List.of("copies", "incoming", "stand-ins")) {
      RaftFiles.delete(context.path(kind, groupId));
    }
  }

  private StateMachine stateMachine(RaftGroupId id) {
    RatisLog group = groups.get(id);
    if (group == null) {
      throw new InvariantBrokenException("a group begins that was not opened");
    }
    return group.components.newStateMachine();
  }

  /** This node's places in its groups. */
  private List<RaftMember> members() {
    return groups.values().stream()
        .filter(group -> group.components.lifeCycle.isRunning())
        .map(group -> group.components.leadership.member())
        .filter(member -> member != null && !member.isClosed())
        .toList();
  }

  private void tick() {
    long now = context.clock().monotonicNanos();
    boolean isSlowTick = ticks++ % TICKS_PER_SLOW_TICK == 0;
    try {
      context
          .fullDisks()
          .tick(() -> groups.values().stream().anyMatch(RatisLog::isWaitingForSpace));
    } catch (RuntimeException defect) {
      failed("the check of the disk", defect);
    }
    for (RatisLog group : groups.values()) {
      try {
        group.tick(now, isSlowTick);
      } catch (RuntimeException defect) {
        failed("log maintenance", defect);
      }
    }
    try {
      List<RaftMember> members = members();
      lostLeaders.tick(members);
      if (isSlowTick) {
        silentConnections.tick(members, now);
        if (trust.poll()) {
          addresses.reconnect();
        }
        addresses.tick();
      }
      if (ticks % TICKS_OF_PRESSURE == 0) {
        pressure.sample();
      }
    } catch (RuntimeException defect) {
      failed("failure detection", defect);
    }
    if (!closed) {
      scheduler.schedule(this::tick, NodeContext.TICK_MILLIS);
    }
  }

  private void failed(String work, RuntimeException defect) {
    LOGGER.error("Failure in {}", work, defect);
    BrokenInvariants.haltIfFound(work, defect, context.fatalErrorHandler());
  }

  /**
   * Hands over each leadership of this node to another one, as {@link RatisLog#handOver} does: to
   * be called before a planned stop, while the node still serves. Groups without another voter that
   * has caught up stay. From now on the node refuses handovers. Each step waits at most 1.5 s.
   */
  public void handOverAll() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      groups.values().forEach(group -> threads.execute(group.components.handOver::beforeStop));
    }
  }

  /** Closes the logs that are still open, then the server. Stores stay open. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    // Each takes up to a second, which Ratis spends waiting.
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      groups.values().forEach(group -> threads.execute(group::close));
    }
    closed = true;
    addresses.disconnect();
    try {
      server.close();
    } catch (IOException e) {
      LOGGER.warn("Failed to close the Raft server: {}", e.toString());
    }
    scheduler.close();
    background.close();
    flushing.close();
    connecting.close();
    scrubbing.close();
    electing.close();
    comparing.close();
  }
}
