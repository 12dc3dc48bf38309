package dev.partita.replication.ratis;

import dev.partita.base.Clock;
import dev.partita.base.Internal;
import dev.partita.base.Invariant;
import dev.partita.base.InvariantBrokenException;
import dev.partita.base.RandomSource;
import dev.partita.base.ThreadScheduler;
import dev.partita.replication.BrokenInvariants;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.ratis.comparison.ComparisonResult;
import dev.partita.replication.ratis.integrity.Quarantine;
import dev.partita.replication.ratis.transport.DirectLink;
import dev.partita.replication.ratis.transport.ServerDecorator;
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
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.logging.Level;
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
  /** How often logs look for what does not come by itself. */
  static final long TICK_MILLIS = 100;

  /** What takes more time is done in one tick of so many. */
  private static final int TICKS_OF_CARE = 5;

  /** The system counts processor time in steps of 10 ms, so one tick would be too short. */
  private static final int TICKS_OF_PRESSURE = 2;

  private static final Logger LOGGER = LoggerFactory.getLogger(RatisNode.class);
  private static final long SCRUB_POLL_MILLIS = 1_000;

  /**
   * The logger of gRPC, which has one of the JDK's. Kept, as the JDK forgets its level otherwise.
   */
  private static final java.util.logging.Logger GRPC =
      java.util.logging.Logger.getLogger("org.apache.ratis.thirdparty.io.grpc");

  static {
    GRPC.setLevel(Level.WARNING);
    GRPC.setUseParentHandlers(false);
    GRPC.addHandler(new GrpcLogHandler());
    TrustWatch.disableResumption();
  }

  private static final int COPIES_MAX = 2;

  private final NodeParts parts;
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
    this.parts =
        new NodeParts(
            settings,
            new AtomicReference<>(settings.budget()),
            retention,
            new Downloads(diskSpace, retention::lentBytes, clock),
            peers,
            directory,
            storeOpener,
            properties,
            ServerProperties.parameters(settings.security()),
            new Semaphore(COPIES_MAX),
            new ComparisonTurns(),
            new CheckPace(processors),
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
    this.lostLeaders = new LostLeaders(parts, this::members);
    this.trust = new TrustWatch(settings.security());
    RequestGuard guard = new RequestGuard(settings.self(), peers, this::receiver);
    GrpcConfigKeys.Server.setServicesCustomizer(
        parts.parameters(),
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
    AppendChannel channel = parts.peers().appendChannel();
    DirectAppends direct =
        channel == null
            ? null
            : new DirectAppends(channel, parts.settings().electionMillis(), scheduler, pressure);
    if (direct != null) {
      parts.parameters().put(DirectLink.PARAMETER, direct, DirectLink.class);
    }
    ServerDecorator ordered = ratis -> OrderedRequests.around(ratis, this::receiver);
    parts.parameters().put(ServerDecorator.PARAMETER, ordered, ServerDecorator.class);
    RaftServer built =
        RaftServer.newBuilder()
            .setServerId(parts.self().raftId())
            .setStateMachineRegistry(this::stateMachine)
            .setProperties(parts.properties())
            .setParameters(parts.parameters())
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
      DataDirectory directory,
      Function<Path, ? extends WritableStore> storeOpener,
      DiskSpace diskSpace,
      Clock clock,
      FatalErrorHandler fatalErrorHandler) {
    return start(settings, Peers.NONE, directory, storeOpener, diskSpace, clock, fatalErrorHandler);
  }

  /** As above, for a node that knows where the other nodes are. */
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
      node.scheduler.schedule(node::tick, TICK_MILLIS);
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
    RaftGroupId id = parts.raftId(groupId);
    RatisLog earlier = groups.get(id);
    if (earlier != null && earlier.isClosed()) {
      // Its close failed, as it does while the disk is stalled.
      earlier.close();
      earlier.store().close();
    }
    Invariant.check(!groups.containsKey(id), "group is open", "id", groupId);
    if (groups.size() >= parts.budget().groupsMax()) {
      throw new StorageException(
          "this node carries %d groups and no more".formatted(parts.budget().groupsMax()), null);
    }
    ReplicaStore store = ReplicaStore.open(parts, groupId);
    RaftSeat seat = new RaftSeat(parts, server, groupId, members, store.replica());
    RatisLog log = new RatisLog(parts, groupId, store, seat, () -> groups.remove(id));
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
  @Internal
  public int groupCount() {
    return groups.size();
  }

  /** Leaves the first election of a group that was just founded to another node, if it comes. */
  public void deferFirstElection(RatisLog log) {
    FirstElection.defer(parts, log);
  }

  /**
   * Changes the budget. Logs that are running retain fewer or more entries from now on, but keep
   * the size of their segments until they start again.
   */
  public void useBudget(LogBudget budget) {
    useBudget(budget, budget);
  }

  /** The same, but logs retain what {@code tail} allows, which can change while they run. */
  @Internal
  public void useBudget(LogBudget budget, LogBudget tail) {
    ServerProperties.setLog(parts.properties(), budget);
    parts.currentBudget().set(budget);
    parts.retention().useTail(tail);
  }

  /** Sets the heap with which all logs together may retain more for lagging voters. */
  @Internal
  public void lendToLogs(long heapBytes) {
    parts.retention().lend(heapBytes);
  }

  /** Lets logs keep purged segments for lagging voters. Older builds never delete them. */
  @Internal
  public void lendDiskToLogs(BooleanSupplier isAllowed) {
    parts.retention().lendDisk(isAllowed);
  }

  /** Overrides {@link LogBudget#copyBytesPerSecond}. It is asked for each piece of a snapshot. */
  @Internal
  public void useCopyRate(LongSupplier bytesPerSecond) {
    parts.downloads().useRate(bytesPerSecond);
  }

  long downloadedBytes() {
    return parts.downloads().receivedBytes();
  }

  long lentBytes() {
    return parts.retention().lentBytes();
  }

  /**
   * Reports damage in the store in {@code directory}. Does not block or read the store.
   *
   * @return false if the store belongs to the only replica of a group, which cannot be repaired
   */
  public boolean storeDamaged(Path directory, DamagedFileException damage) {
    return groups.values().stream()
        .filter(log -> log.repair().storeDirectory().equals(directory))
        .allMatch(log -> log.storeDamaged(directory, damage));
  }

  /**
   * Compares the stores of a group's replicas, and has a minority that differs rebuilt. This node
   * needs no replica of the group. Blocks until the replicas have read everything, at a limited
   * rate.
   */
  public ComparisonResult compare(int groupId) throws InterruptedException {
    RatisLog log = groups.get(parts.raftId(groupId));
    return ReplicaComparison.run(parts, groupId, log);
  }

  private @Nullable FollowerWatch receiver(RaftGroupId id) {
    RatisLog log = groups.get(id);
    return log == null ? null : log.followerWatch();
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
      electing.schedule(this::startElections, TICK_MILLIS);
    }
  }

  private void scrub() {
    Scrub.runNext(groups.values().stream().map(RatisLog::scrubber).toList());
    scrubbing.schedule(this::scrub, SCRUB_POLL_MILLIS);
  }

  /**
   * Closes the replica of a group on this node, with its store, and deletes all that it holds. The
   * group should have other members by then.
   */
  public void remove(int groupId) {
    RatisLog group = groups.get(parts.raftId(groupId));
    if (group != null) {
      group.close();
      group.store().close();
    }
    RaftFiles.delete(PurgedSegments.directoryIn(parts.logDirectory(groupId)));
    Divergence.beforeRemoval(parts, groupId);
    RaftFiles.delete(parts.path("compared", groupId));
    RaftFiles.delete(parts.path("scrubbed", groupId));
    // The log first: a store without a log is noticed.
    RaftFiles.delete(parts.logDirectory(groupId));
    parts.directory().removeGroup(groupId);
    RaftFiles.delete(parts.path("replicas", groupId));
    RaftFiles.delete(parts.path("incoming", groupId));
  }

  /**
   * Deletes what repairs and snapshots have left of a replica that was {@link #remove}d, except for
   * the preserved files of diverged replicas.
   */
  public void removeLeftovers(int groupId) {
    try {
      Quarantine.deleteUnpreserved(parts.path("quarantine", groupId));
    } catch (IOException failed) {
      throw new StorageException("failed to empty the quarantine of group " + groupId, failed);
    }
    for (String kind : List.of("copies", "incoming", "stand-ins")) {
      RaftFiles.delete(parts.path(kind, groupId));
    }
  }

  private StateMachine stateMachine(RaftGroupId id) {
    RatisLog group = groups.get(id);
    if (group == null) {
      throw new InvariantBrokenException("a group begins that was not opened");
    }
    return group.newStateMachine();
  }

  /** This node's places in its groups. */
  private List<RaftMember> members() {
    return groups.values().stream()
        .filter(RatisLog::isRunning)
        .map(group -> group.leadership().member())
        .filter(member -> member != null && !member.isClosed())
        .toList();
  }

  private void tick() {
    long now = parts.clock().monotonicNanos();
    boolean isCareDue = ticks++ % TICKS_OF_CARE == 0;
    try {
      parts.fullDisks().tick(groups.values());
    } catch (RuntimeException defect) {
      failed("the check of the disk", defect);
    }
    for (RatisLog group : groups.values()) {
      try {
        group.tick(now, isCareDue);
      } catch (RuntimeException defect) {
        failed("log maintenance", defect);
      }
    }
    try {
      List<RaftMember> members = members();
      lostLeaders.tick(members);
      if (isCareDue) {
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
      scheduler.schedule(this::tick, TICK_MILLIS);
    }
  }

  private void failed(String work, RuntimeException defect) {
    LOGGER.error("Failure in {}", work, defect);
    BrokenInvariants.haltIfFound(work, defect, parts.fatalErrorHandler());
  }

  /**
   * Hands over each leadership of this node to another one, as {@link RatisLog#handOver} does: to
   * be called before a planned stop, while the node still serves. Groups without another voter that
   * has caught up stay. From now on the node refuses handovers. Each step waits at most 1.5 s.
   */
  public void handOverAll() {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      groups.values().forEach(group -> threads.execute(group.newHandOver()::beforeStop));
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
