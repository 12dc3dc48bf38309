package dev.partita.server;

import dev.partita.base.Clock;
import dev.partita.base.NodeId;
import dev.partita.cluster.ClusterAccess;
import dev.partita.cluster.ClusterConfiguration;
import dev.partita.cluster.ClusterSeat;
import dev.partita.engine.cluster.ClusterGroups;
import dev.partita.engine.cluster.GroupRequests;
import dev.partita.engine.cluster.RecentWrites;
import dev.partita.engine.group.ChangeListener;
import dev.partita.engine.group.GroupLimits;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.QueueBudget;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.hedge.ReplicaSelector;
import dev.partita.engine.membership.ClusterNode;
import dev.partita.engine.membership.GroupStatus;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.membership.Placement;
import dev.partita.engine.membership.PlacementPlan;
import dev.partita.engine.metadata.MetadataUnavailableException;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.placement.GroupChanges;
import dev.partita.engine.placement.GroupHost;
import dev.partita.engine.placement.GroupHosts;
import dev.partita.engine.router.DamagedData;
import dev.partita.replication.FatalErrorHandler;
import dev.partita.replication.ReplicationLog;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DiskSpace;
import dev.partita.storage.Durability;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stores, logs and writers of a node. Group 0 holds the metadata, the others data. */
final class DataGroups implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(DataGroups.class);
  private static final int METADATA_GROUP = 0;
  private static final NodeId SINGLE_SERVER = new NodeId("local");

  /** How often a node of a cluster looks whether the others have come. */
  private static final long FOUNDING_POLL_MILLIS = 20;

  /** A command to another node that is not answered by then has an unknown outcome. */
  private static final int COMMAND_TIMEOUT_MILLIS = 5_000;

  private static final long NEWS_MILLIS_MAX = 1_000;
  private static final Duration NEWS_WAIT_MAX = Duration.ofSeconds(10);

  private static final Duration FOUNDING_REPORT_AFTER = Duration.ofSeconds(10);
  private static final Duration FOUNDING_REPORT_INTERVAL = Duration.ofMinutes(1);

  private final Clock clock;
  private final FatalErrorHandler fatalErrorHandler;

  /** Null for an account, which is on the heap. */
  private final @Nullable SharedMemory memory;

  private final boolean ownsMemory;
  private final DiskSpace diskSpace;
  private final GroupStores stores;
  private @Nullable GroupMaker maker;
  private final TableCatalog catalog;
  private final Groups groups;
  private final NodeReplicas hosted;
  private @Nullable GroupChanges changes;
  private @Nullable FoundingWatch founding;

  /** Null outside a cluster. */
  private final @Nullable ClusterReplicas replicas;

  /** Null until the tables have been loaded. */
  private volatile @Nullable DamagedData damagedData;

  /**
   * Opens them. In a cluster this waits until most nodes are there.
   *
   * @param link null outside a cluster
   */
  DataGroups(
      NodeBasics basics,
      DataDirectory directory,
      @Nullable ClusterLink link,
      ChangeListener changeListener)
      throws MetadataUnavailableException {
    this(basics, directory, link, changeListener, /* home= */ null);
  }

  /** As above; uses the block cache and write buffers of {@code home}, which must outlast this. */
  DataGroups(
      NodeBasics basics,
      DataDirectory directory,
      @Nullable ClusterLink link,
      ChangeListener changeListener,
      @Nullable DataGroups home)
      throws MetadataUnavailableException {
    NodeConfiguration configuration = basics.configuration();
    ClusterAccess cluster = link == null ? null : link.access();
    this.clock = basics.clock();
    this.fatalErrorHandler = basics.fatalErrorHandler();
    NodeMemory share = configuration.memory();
    this.ownsMemory = home == null;
    AccountStorage account = basics.account();
    this.diskSpace = account == null ? watchDisk(directory, share, clock) : account.space();
    this.memory = home != null ? home.memory : account == null ? newMemory(share, diskSpace) : null;
    ReplicatedStores replicated = link == null ? null : replicatedStores(basics, directory, link);
    this.stores = replicated == null ? localStores(basics, directory) : replicated;
    try {
      GroupStores.Opened metadata = stores.open(METADATA_GROUP);
      this.catalog = new TableCatalog(metadata.store(), metadata.log(), clock, basics.random());

      this.damagedData = new DamagedData(catalog);
      if (link != null && replicated != null) {
        link.metadataOpened(catalog, replicated);
      } else {
        localGroups(basics, directory);
        directory.raiseFormat(configuration.formats().newest());
        catalog.useFormat(configuration.formats().newest());
      }
      if (catalog.groupCount() == 0) {
        inCluster(configuration, () -> fixGroupCount(configuration.replicationGroups()));
      }
      if (cluster != null) {
        awaitNews(metadata.log(), cluster.configuration());
      }
      List<Integer> here =
          cluster == null || replicated == null
              ? localGroups(basics, directory)
              : groupsHere(configuration, directory, cluster, replicated);
      if (link != null) {
        link.awaitFormat(catalog);
      }
      stores.expect(here.size());
      GroupMaker opener = new GroupMaker(stores, limits(basics), basics, changeListener);
      this.maker = opener;
      List<ReplicationGroup> opened = opener.openAll(here);
      this.groups = cluster == null ? new Groups(opened) : clusterGroups(basics, cluster, opened);
      int replicasMax = ReplicaLimit.of(configuration, basics.regionCount());
      this.hosted = new NodeReplicas(directory, stores, opener, groups, replicasMax);
      this.replicas =
          replicated == null
              ? null
              : new ClusterReplicas(replicated, hosted, groups, directory.path());
      if (cluster != null
          && replicated != null
          && cluster.seat().founding() != ClusterSeat.Founding.NO) {
        this.founding =
            new FoundingWatch(cluster.seat(), here, replicated, directory, basics.scheduler());
      }
    } catch (MetadataUnavailableException | RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /** The groups of a single server. Throws if the store of one is missing. */
  private List<Integer> localGroups(NodeBasics basics, DataDirectory directory) {
    return basics.account() == null
        ? MissingStores.checkCatalog(directory, catalog)
        : MissingStores.founded(catalog);
  }

  private static DiskSpace watchDisk(DataDirectory directory, NodeMemory share, Clock clock) {
    Path logs = directory.path().resolve(ReplicatedStores.LOGS);
    return DiskSpace.watching(directory.path(), logs, share.writeBufferBytes(), clock);
  }

  private static SharedMemory newMemory(NodeMemory share, DiskSpace disk) {
    return new SharedMemory(share.blockCacheBytes(), share.writeBufferBytes(), disk);
  }

  /** Groups that are added later have the same limits, within the same total. */
  private GroupLimits limits(NodeBasics basics) {
    NodeMemory share = basics.configuration().memory();
    int count = catalog.dataGroups().size();
    return share
        .groupLimits(count * basics.regionCount())
        .sharing(new QueueBudget(share.queuesBytesMax(count, basics.regionCount())));
  }

  private Groups clusterGroups(
      NodeBasics basics, ClusterAccess cluster, List<ReplicationGroup> opened) {
    ClusterGroups created =
        new ClusterGroups(
            cluster.seat().node(),
            catalog.membership().lastGroup(catalog.groupCount()),
            opened,
            this::placement,
            new RecentWrites(cluster.transport(), clock),
            basics.random(),
            cluster.configuration().stalenessMillisMax(),
            COMMAND_TIMEOUT_MILLIS);
    created.readFromAnyReplica(
        new ReplicaSelector(
            node -> shareZone(cluster.seat().node(), node),
            basics.timers(),
            clock,
            basics.random()));
    return created;
  }

  private boolean shareZone(NodeId first, NodeId second) {
    ClusterNode one = catalog.membership().find(first);
    ClusterNode other = catalog.membership().find(second);
    return one != null && other != null && one.zone().equals(other.zone());
  }

  /**
   * From now on, groups can be added and retired.
   *
   * @param background opens and deletes replicas; it must end before this is closed
   */
  void startChanges(NodeBasics basics, @Nullable ClusterLink link, Executor background) {
    GroupHost host = new GroupHost(catalog, groups, hosted, basics.scheduler(), background);
    host.start();
    if (founding != null) {
      founding.start();
    }
    NodeId node = link == null ? SINGLE_SERVER : link.access().seat().node();
    GroupHosts hosts = link == null ? host : new GroupRequests(node, host, link.network());
    changes =
        new GroupChanges(
            node,
            catalog,
            hosts,
            replicas == null ? _ -> false : replicas::hasFullDisk,
            basics.scheduler(),
            clock);
    changes.start();
  }

  /** Adds and retires groups; available after {@link #startChanges}. */
  GroupChanges changes() {
    return Objects.requireNonNull(changes);
  }

  /**
   * Waits until this node knows all tables, as it may be reading the log from its beginning. Not
   * for ever: when most nodes are missing, what it knows is better than nothing.
   */
  private void awaitNews(ReplicationLog metadata, ClusterConfiguration cluster) {
    long begin = clock.monotonicNanos();
    while (!catalog.isLed()
        && metadata.millisBehind() > NEWS_MILLIS_MAX
        && clock.monotonicNanos() - begin < NEWS_WAIT_MAX.toNanos()
        && sleep()) {}
    if (clock.monotonicNanos() - begin >= NEWS_WAIT_MAX.toNanos()) {
      LOGGER.warn(
          "No contact with a metadata leader yet. Writes need a quorum of the nodes {}",
          cluster.names());
    }
  }

  /** The groups that have a replica on this node; those of a new cluster are founded. */
  private List<Integer> groupsHere(
      NodeConfiguration configuration,
      DataDirectory directory,
      ClusterAccess cluster,
      ReplicatedStores replicated)
      throws MetadataUnavailableException {
    Set<Integer> here = new TreeSet<>(directory.replicationGroupIds());
    if (cluster.seat().founding() != ClusterSeat.Founding.NO) {
      // An adopted server brings its groups along. What others add to a new cluster is not founded.
      Membership founders =
          new Membership(
              cluster.founders().nodes(),
              Map.of(),
              directory.format(),
              cluster.seat().founding() == ClusterSeat.Founding.ALONE
                  ? catalog.membership().statuses()
                  : Map.of());
      Membership plan = PlacementPlan.next(founders, catalog.groupCount(), List.of());
      inCluster(configuration, () -> catalog.found(plan));
      replicated.found(plan);
      plan.placements()
          .forEach((group, placement) -> {
            if (placement.nodes().contains(cluster.seat().node())) {
              here.add(group);
            }
          });
    }
    here.remove(METADATA_GROUP);
    here.removeIf(group -> catalog.membership().state(group) == GroupStatus.State.RETIRED);
    return List.copyOf(here);
  }

  private List<NodeId> placement(ReplicationGroupId group) {
    Placement placement = catalog.membership().placements().get(group.value());
    return placement == null ? List.of() : placement.nodes();
  }

  private GroupStores localStores(NodeBasics basics, DataDirectory directory) {
    AccountStorage account = basics.account();
    if (account != null) {
      return new HeapStores(account.volume(), diskSpace, fatalErrorHandler);
    }
    NodeConfiguration configuration = basics.configuration();
    Durability durability =
        directory.isInMemoryMode() ? Durability.NONE : configuration.durability();
    return new LocalStores(
        directory,
        configuration.dataFilesMax() / basics.regionCount(),
        durability,
        Objects.requireNonNull(memory),
        diskSpace,
        clock,
        this::reportDamage,
        fatalErrorHandler);
  }

  private ReplicatedStores replicatedStores(
      NodeBasics basics, DataDirectory directory, ClusterLink link) {
    NodeConfiguration configuration = basics.configuration();
    SharedMemory shared = Objects.requireNonNull(memory);
    return new ReplicatedStores(
        link,
        directory,
        (path, filesMax, listener) ->
            RocksDbStore.open(path, Durability.LOGGED, shared, clock, filesMax, listener),
        this::reportDamage,
        new ReplicatedStores.Limits(
            ReplicaLimit.of(configuration, basics.regionCount()),
            Math.min(configuration.replicationGroups(), NodeConfiguration.REPLICATION_GROUPS_MAX),
            configuration.memory(),
            configuration.dataFilesMax(),
            basics.regionCount()),
        diskSpace,
        clock,
        fatalErrorHandler);
  }

  /** Something that the leader of the metadata group stores, and that is there for the others. */
  interface Founding {
    void carryOut() throws MetadataUnavailableException;
  }

  private void fixGroupCount(int count) throws MetadataUnavailableException {
    if (catalog.groupCount() == 0) {
      catalog.fixGroupCount(count);
    }
  }

  /**
   * Does {@code step}. In a cluster it waits until most nodes are there and one of them has done
   * it.
   */
  void inCluster(NodeConfiguration configuration, Founding step)
      throws MetadataUnavailableException {
    long nextReport = clock.monotonicNanos() + FOUNDING_REPORT_AFTER.toNanos();
    while (true) {
      try {
        step.carryOut();
        return;
      } catch (MetadataUnavailableException unavailable) {
        ClusterConfiguration cluster = configuration.cluster();
        if (cluster == null || !sleep()) {
          throw unavailable;
        }
        long now = clock.monotonicNanos();
        if (now - nextReport >= 0) {
          nextReport = now + FOUNDING_REPORT_INTERVAL.toNanos();
          LOGGER.info(
              "Waiting for a metadata leader, which needs a quorum of the nodes {}",
              cluster.names());
        }
      }
    }
  }

  /** Returns false if the thread is to end. */
  private static boolean sleep() {
    try {
      TimeUnit.MILLISECONDS.sleep(FOUNDING_POLL_MILLIS);
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void reportDamage(DamagedFileException damage) {
    DamagedData names = damagedData;
    LOGGER.error(
        "{}. Therefore {} cannot be read. All other data can be used;"
            + " docs/operate/damaged-data.md explains what to do",
        damage.getMessage(),
        names == null ? "a part of the tables' metadata" : names.describe(damage));
  }

  TableCatalog catalog() {
    return catalog;
  }

  /** The space on the disk with the data directory. */
  DiskSpace diskSpace() {
    return diskSpace;
  }

  /** The data groups, wherever they are led. */
  Groups groups() {
    return groups;
  }

  /** What comes and goes while the node runs; null outside a cluster. */
  @Nullable ClusterReplicas replicas() {
    return replicas;
  }

  /** Lets the writers finish waiting commands, then closes logs, stores and shared memory. */
  @Override
  public void close() {
    if (maker != null) {
      maker.close();
    }
    stores.close();
    if (ownsMemory && memory != null) {
      memory.close();
    }
  }
}
