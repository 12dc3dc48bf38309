package dev.partita.server;

import dev.partita.cluster.AddressChange;
import dev.partita.cluster.CatalogCatchUp;
import dev.partita.cluster.ClusterAccess;
import dev.partita.cluster.ClusterActivity;
import dev.partita.cluster.ClusterConfiguration;
import dev.partita.cluster.ClusterEntry;
import dev.partita.cluster.ClusterIdentity;
import dev.partita.cluster.ClusterMember;
import dev.partita.cluster.ClusterSeat;
import dev.partita.cluster.IdentityFiles;
import dev.partita.cluster.KnownPeers;
import dev.partita.cluster.LeaderTransfer;
import dev.partita.cluster.LeadersInReach;
import dev.partita.cluster.NodeControl;
import dev.partita.cluster.TableRequests;
import dev.partita.cluster.UpgradeBarrier;
import dev.partita.cluster.health.NotReady;
import dev.partita.cluster.health.Readiness;
import dev.partita.cluster.health.ReplicasCaughtUp;
import dev.partita.cluster.links.Links;
import dev.partita.cluster.recovery.QuorumRecovery;
import dev.partita.cluster.recovery.RecoveryAgent;
import dev.partita.engine.balance.Balancer;
import dev.partita.engine.cluster.PeerRequests;
import dev.partita.engine.cluster.SharedUse;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.metadata.MetadataUnavailableException;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.placement.LocalReplicas;
import dev.partita.engine.placement.PlacementKeeper;
import dev.partita.engine.placement.PlacementSettings;
import dev.partita.engine.router.ReadPool;
import dev.partita.engine.router.StaleTables;
import dev.partita.engine.testcontrol.TestControls;
import dev.partita.model.api.Database;
import dev.partita.model.api.Operation;
import dev.partita.peer.PeerConfiguration;
import dev.partita.peer.PeerNetwork;
import dev.partita.protocol.JsonProtocol;
import dev.partita.protocol.WireHandler;
import dev.partita.replication.BrokenInvariants;
import dev.partita.replication.ratis.RatisLog;
import dev.partita.server.access.AccessSettings;
import dev.partita.server.admin.ClusterVerification;
import dev.partita.server.admin.ReplicaAdmin;
import dev.partita.server.clock.ClusterClock;
import dev.partita.server.setting.Settings;
import dev.partita.storage.DataDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Everything that only a node of a cluster has; a single node lacks this object. Its parts become
 * available in stages during startup.
 */
final class ClusterLink {
  private final NodeBasics basics;
  private final ClusterConfiguration cluster;
  private final DataDirectory directory;
  private final PeerNetwork network;
  private final KnownPeers peers;
  private final Links links;
  private final UpgradeBarrier barrier;
  private final ClusterEntry entry;
  private final RecoveryAgent recovery;
  private final ClusterAccess access;
  private ClusterIdentity identity;
  private Map<Integer, RatisLog> logs = Map.of();
  private @Nullable ClusterVerification verification;
  private @Nullable NodeControl control;
  private volatile @Nullable LeaderTransfer transfer;
  private @Nullable CatalogCatchUp news;
  private @Nullable Balancer balancer;
  private @Nullable PlacementKeeper keeper;

  /** Starts {@code network}, and waits until this node has founded or joined its cluster. */
  ClusterLink(NodeBasics basics, DataDirectory directory, PeerNetwork network)
      throws IOException, InterruptedException {
    this.basics = basics;
    this.cluster = Objects.requireNonNull(basics.configuration().cluster());
    this.directory = directory;
    this.network = network;
    ClusterSeat seat = ClusterSeat.read(directory, cluster);
    if (seat != null && seat.founding() != ClusterSeat.Founding.ALONE) {
      network.identify(ClusterIdentity.read(directory, cluster.cluster()).text());
    }
    this.recovery = new RecoveryAgent(cluster.node(), directory, network);
    ClusterClock clock = new ClusterClock(basics.clock(), network);
    clock.serve();
    this.barrier =
        new UpgradeBarrier(
            cluster,
            basics.configuration().formats(),
            directory,
            () -> StoredMembership.read(directory.path()),
            network,
            basics.clock());
    network.start();
    this.peers = new KnownPeers(cluster, network, basics.timers());
    this.links = peers.links();
    if (seat != null) {
      barrier.raiseDirectory(seat, peers);
    }
    basics.clock().join(network::clocksAt);
    this.entry =
        new ClusterEntry(
            cluster,
            basics.configuration().get(Settings.ACCOUNT_ID),
            basics.configuration().formats(),
            network,
            basics.clock(),
            basics.random());
    this.access = new ClusterAccess(cluster, entry.enter(directory), network);
    clock.inherit();
    this.identity = ClusterIdentity.read(directory, cluster.cluster());
    network.identify(identity.text());
    IdentityFiles.copy(directory);
  }

  /** The connections to the other nodes, not started yet. */
  static PeerNetwork newNetwork(NodeBasics basics, ClusterConfiguration cluster)
      throws IOException {
    ClusterMember self = cluster.self();
    return new PeerNetwork(
        new PeerConfiguration(
            cluster.cluster(),
            cluster.node(),
            self.host(),
            self.port(),
            basics.configuration().formats(),
            cluster.certificates(),
            basics.configuration().memory().peerLimits(basics.regionCount())),
        basics.clock(),
        BrokenInvariants.withoutHalts(basics.timers()),
        basics.random());
  }

  /** Answers the requests of other nodes for the groups that are here. */
  void serveGroups(DataGroups groups, ReadPool readPool) {
    TestControls controls = basics.controls();
    new PeerRequests(
            groups.groups(),
            readPool,
            basics.clock(),
            basics.random(),
            basics.fatalErrorHandler(),
            controls == null ? null : new StaleTables(controls.pastStates(), groups.catalog()))
        .start(network);
    new SharedUse(
            cluster.node(), groups.catalog(), basics.capacities(), network, basics.scheduler())
        .start();
  }

  /** Called once. */
  ClusterActivity shareActivity(TableCatalog catalog, RegionReads reads) {
    return new ClusterActivity(
        reads::shortRequestsPerSecond,
        () ->
            catalog.membership().members().stream()
                .map(ClusterNode::id)
                .filter(node -> !node.equals(cluster.node()))
                .toList(),
        network,
        basics.clock());
  }

  /** Wraps {@code engine}: requests for tables that this node does not know yet are retried. */
  Database catchingUp(Database engine, TableCatalog catalog) {
    news = new CatalogCatchUp(engine, catalog, network, basics.timers());
    return news;
  }

  /** Wraps {@code protocol}: requests that change tables go to the metadata leader. */
  WireHandler forwarding(
      JsonProtocol protocol, List<Operation<?>> operations, TableCatalog catalog) {
    return new TableRequests(
        protocol,
        operations,
        catalog,
        network,
        Objects.requireNonNull(news),
        basics.heap().requests()::lease);
  }

  /** Whether the metadata replica is not fenced, and reaches at least to this node's joining. */
  boolean hasIntactMetadata(TableCatalog catalog) {
    RatisLog log = logs.get(0);
    ClusterNode self = catalog.membership().nodes().get(cluster.node());
    return log != null
        && self != null
        && self.incarnation() == access.seat().incarnation()
        && log.health().fault() == null;
  }

  ClusterAccess access() {
    return access;
  }

  ClusterIdentity identity() {
    return identity;
  }

  KnownPeers peers() {
    return peers;
  }

  Links links() {
    return links;
  }

  /** Null before {@link #serve}. */
  @Nullable LeaderTransfer transfer() {
    return transfer;
  }

  PeerNetwork network() {
    return network;
  }

  /** Null before {@link #serve}. */
  @Nullable NodeControl control() {
    return control;
  }

  /** Null before {@link #serve}. */
  @Nullable Balancer balancer() {
    return balancer;
  }

  /** The metadata replica is open. It may need the other nodes' addresses to catch up. */
  void metadataOpened(TableCatalog catalog, ReplicatedStores stores) {
    // The other nodes cannot report a removal while they are starting themselves.
    access.seat().checkNotRemoved(catalog.membership());
    logs = stores.logs();
    stores.follow(catalog);
    verification = new ClusterVerification(catalog, stores::compare);
    recovery.opened(access.seat().incarnation(), catalog, logs);
    peers.follow(catalog);
    new AddressChange(cluster.self(), catalog, peers, network, basics.scheduler()).start();
  }

  /** Waits until the cluster has a format that this version runs. Data groups open afterwards. */
  void awaitFormat(TableCatalog catalog) throws MetadataUnavailableException {
    try {
      barrier.raiseCluster(catalog);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new MetadataUnavailableException("interrupted");
    }
  }

  /** All replicas are open: admits new nodes and starts to reconcile placements. */
  void serve(DataGroups groups, Balancer started, Executor background)
      throws MetadataUnavailableException {
    TableCatalog catalog = groups.catalog();
    access.seat().checkNotRemoved(catalog.membership());
    ClusterIdentity completed =
        identity.completed(cluster.cluster(), catalog.secret(basics.random()));
    if (!completed.equals(identity)) {
      completed.write(directory);
      identity = completed;
      network.identify(identity.text());
    }
    IdentityFiles.copy(directory);
    control =
        new NodeControl(
            cluster.node(),
            basics.configuration().formats(),
            directory,
            catalog,
            network,
            peers::isReachable,
            (node, end) ->
                Thread.startVirtualThread(
                    () -> end.accept(quorumRecovery(catalog).objectionToRemoving(node))),
            basics.scheduler());
    entry.know(catalog);
    balancer = started;
    groups.changes().measureDisksWith(started::measureDisks);
    LocalReplicas replicas = Objects.requireNonNull(groups.replicas());
    transfer =
        new LeaderTransfer(
            cluster.node(), catalog::membership, replicas::members, network, basics.clock());
    links.start(() -> groups.groups().all().stream().anyMatch(ReplicationGroup::isLeading));
    keeper =
        new PlacementKeeper(
            cluster.node(),
            catalog,
            replicas,
            peers::isReachable,
            started::measureDisks,
            basics.scheduler(),
            background,
            basics.clock(),
            PlacementSettings.DEFAULT
                .replacingAfter(cluster.replaceAfter())
                .calmAtMost(basics.configuration().balance().after()));
    keeper.start();
  }

  /** As {@link PlacementKeeper#groupsWithoutSpace}. */
  @Nullable List<Integer> groupsWithoutSpace() {
    return keeper == null ? null : keeper.groupsWithoutSpace();
  }

  Readiness readiness(DataGroups groups) {
    AccessSettings settings = basics.configuration().access();
    long graceMillis = settings.extendsStaleness() ? settings.stalenessMax().toMillis() : 0;
    LeadersInReach leaders =
        new LeadersInReach(cluster.node(), groups.catalog(), groups.groups(), network, graceMillis);
    ReplicasCaughtUp replicas =
        new ReplicasCaughtUp(cluster.node(), groups.catalog(), logs, basics.clock());
    Readiness reachesLeaders = leaders::reason;
    return reachesLeaders
        .and(() -> links.map().missesLeader() ? NotReady.DATA_LEADER_UNREACHABLE : null)
        .and(replicas::reason);
  }

  ReplicaAdmin admin(TableCatalog catalog) {
    return new ReplicaAdmin(
        identity.text(), logs, quorumRecovery(catalog), verification, directory.path());
  }

  private QuorumRecovery quorumRecovery(TableCatalog catalog) {
    return new QuorumRecovery(
        catalog,
        recovery,
        peers::isReachable,
        node -> links.map().unreachable().contains(node),
        basics.clock());
  }
}
