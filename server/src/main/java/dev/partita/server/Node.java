package dev.partita.server;

import dev.partita.base.Clock;
import dev.partita.base.RandomSource;
import dev.partita.base.TurnThreads;
import dev.partita.engine.Engine;
import dev.partita.engine.controlplane.ControlPlane;
import dev.partita.engine.controlplane.ControlPlaneSettings;
import dev.partita.engine.globalindex.IndexPropagation;
import dev.partita.engine.globalindex.PropagationDelay;
import dev.partita.engine.metadata.MetadataUnavailableException;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.router.ReadFlow;
import dev.partita.engine.router.RequestRouter;
import dev.partita.engine.system.SystemTable;
import dev.partita.engine.testcontrol.TestControls;
import dev.partita.http.HttpServer;
import dev.partita.http.HttpServerConfiguration;
import dev.partita.http.RequestHandler;
import dev.partita.http.Route;
import dev.partita.model.api.Database;
import dev.partita.model.api.Operation;
import dev.partita.monitoring.requests.RequestCounter;
import dev.partita.monitoring.requests.TableRequestPoints;
import dev.partita.monitoring.wire.ServiceHandler;
import dev.partita.protocol.JsonProtocol;
import dev.partita.protocol.WireHandler;
import dev.partita.server.admin.AdminEndpoint;
import dev.partita.server.cluster.ClusterConfiguration;
import dev.partita.server.cluster.IdentityFiles;
import dev.partita.server.dax.DaxNode;
import dev.partita.server.migration.Format1Migration;
import dev.partita.server.page.PageHandler;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.Durability;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A running node. Its parts are created from the disk upwards and closed in the reverse order, so
 * that none is used after its end.
 */
public final class Node implements AutoCloseable {
  private static final int READ_QUEUE_MAX = 20_000;

  private final Deque<AutoCloseable> parts = new ArrayDeque<>();
  private final BooleanSupplier isInitialized;
  private volatile InetSocketAddress address = new InetSocketAddress(0);
  private volatile Contents contents = new Contents(0, 0);
  private volatile List<Operation<?>> operations = List.of();
  private volatile @Nullable DaxNode dax;
  private volatile boolean closing;

  /** The number of tables, and of their items. */
  public record Contents(int tables, long items) {}

  private Node(BooleanSupplier isInitialized) {
    this.isInitialized = isInitialized;
  }

  private void run(NodeConfiguration configuration, Clock clock, RandomSource random)
      throws IOException, InterruptedException, MetadataUnavailableException {
    if (configuration.cluster() != null && configuration.dataDirectory() != null) {
      IdentityFiles.restore(configuration.dataDirectory());
    }
    DataDirectory directory =
        open(
            configuration.dataDirectory() == null
                ? DataDirectory.openInMemoryMode()
                : Format1Migration.open(configuration.dataDirectory(), configuration.formats()));
    NodeBasics basics = NodeBasics.of(configuration, clock, random);
    IndexPropagation indexPropagation = indexPropagation(basics);
    ClusterConfiguration cluster = configuration.cluster();
    ClusterLink link =
        cluster == null
            ? null
            : new ClusterLink(basics, directory, open(ClusterLink.newNetwork(basics, cluster)));
    DataGroups groups = open(new DataGroups(basics, directory, link, indexPropagation));
    SideFlows.meter(basics, groups.catalog());
    open(basics.scheduler());
    new DirectoryWatch(directory, basics.scheduler(), basics.fatalErrorHandler()).start();
    TurnThreads<ReadFlow> readThreads =
        open(new TurnThreads<>("read", configuration.readThreads(), READ_QUEUE_MAX, clock));
    if (link != null) {
      open(link.network()); // It is closed before the groups.
      link.serveGroups(groups, readThreads::tryExecute);
    }
    ControlPlane controlPlane = controlPlane(basics, groups, indexPropagation, link != null);
    SideFlows flows =
        SideFlows.start(
            basics,
            groups,
            controlPlane,
            readThreads::tryExecute,
            link == null ? null : link.network());
    open(flows.recovery());
    serve(basics, directory, groups, controlPlane, flows, link);
    ClusterReplicas replicas = groups.replicas();
    if (replicas != null) {
      // Runs while requests are still served, so that clients hardly notice that this node stops.
      open(replicas::handOverAll);
    }
  }

  /** Builds the request path and starts to listen. */
  private void serve(
      NodeBasics basics,
      DataDirectory directory,
      DataGroups groups,
      ControlPlane controlPlane,
      SideFlows flows,
      @Nullable ClusterLink link)
      throws IOException, MetadataUnavailableException {
    NodeConfiguration configuration = basics.configuration();
    Clock clock = basics.clock();
    Engine engine = engine(basics, groups, controlPlane, flows);
    contents = contents(groups.catalog(), flows.router());
    Database database = link == null ? engine : link.catchingUp(engine, groups.catalog());
    TableRequestPoints points =
        new TableRequestPoints(new RequestTables(groups.catalog(), engine, flows.streams()));
    RequestCounter requests = new RequestCounter(database, points, clock);
    Monitoring monitoring =
        open(Monitoring.start(basics, groups.catalog(), engine, controlPlane, flows, points));
    BackupWiring backups =
        open(BackupWiring.start(basics, directory, groups, controlPlane, flows, engine));
    operations =
        backups.operations(
            Stream.concat(engine.operations().stream(), monitoring.operations().stream()));
    JsonProtocol protocol = new JsonProtocol(requests, operations);
    WireHandler entry =
        link == null ? protocol : link.forwarding(protocol, operations, groups.catalog());
    monitoring.connect(entry);
    WireHandler clients = configuration.logRequests() ? new RequestLog(entry, clock) : entry;
    ServiceHandler services = monitoring.handler();
    List<Route> routes = new ArrayList<>(services.routes());
    if (configuration.dax() != null) {
      SystemTable records =
          new SystemTable(engine, groups.catalog(), controlPlane, /* consistent= */ true);
      dax = DaxWiring.start(basics, groups.catalog(), records, clients, link);
      open(dax);
      points.addDax(dax.points());
      routes.add(dax.route(services));
    }
    AdminGate admin =
        new AdminGate(
            new AdminMaker(
                basics,
                this::address,
                groups,
                controlPlane,
                flows,
                requests,
                monitoring.recentScaling(),
                backups,
                dax,
                link));
    RequestHandler handler =
        NodeRoutes.of(
            new ApiHandler(clients),
            new Health(readiness(groups, link)),
            isInitialized,
            admin,
            pages(basics, groups.catalog(), flows.router()),
            routes);
    listen(basics, groups, link, protocol, handler, admin);
  }

  /** Admits other nodes, then clients. */
  private void listen(
      NodeBasics basics,
      DataGroups groups,
      @Nullable ClusterLink link,
      JsonProtocol protocol,
      RequestHandler handler,
      AdminGate admin)
      throws IOException, MetadataUnavailableException {
    if (link != null) {
      link.serve(groups, open(Executors.newVirtualThreadPerTaskExecutor()));
    }
    startHttp(basics.configuration(), protocol, handler, basics.clock(), basics.random());
    if (link != null) {
      admin.prepare();
    }
    // Closed before the HTTP server, which waits for responses: this ends those that test controls
    // delay.
    TestControls controls = basics.controls();
    if (controls != null) {
      open(controls);
    }
    open(admin);
  }

  /** Creates a handler for each page, so that starting a node loads none of its classes. */
  private static RequestHandler pages(
      NodeBasics basics, TableCatalog catalog, RequestRouter router) {
    return (request, responder) ->
        new PageHandler(catalog, router, basics.configuration().region(), basics.scheduler())
            .handle(request, responder);
  }

  private static IndexPropagation indexPropagation(NodeBasics basics) {
    TestControls controls = basics.controls();
    return new IndexPropagation(
        basics.scheduler(),
        basics.clock(),
        controls == null ? PropagationDelay.NONE : controls.indexDelays(),
        /* holdsAnswers= */ true);
  }

  /** Continues what was begun with tables, and lets the indexes follow them. */
  private ControlPlane controlPlane(
      NodeBasics basics,
      DataGroups groups,
      IndexPropagation indexPropagation,
      boolean isInCluster) {
    NodeConfiguration configuration = basics.configuration();
    TestControls controls = basics.controls();
    Duration least = configuration.transitionDelay();
    ControlPlane controlPlane =
        open(
            new ControlPlane(
                groups.catalog(),
                groups.groups(),
                basics.scheduler(),
                basics.random(),
                basics.fatalErrorHandler(),
                new ControlPlaneSettings(
                    controls == null || !least.isZero() ? _ -> least : controls.transitions(),
                    configuration.timeToLiveInterval())));
    groups.groups().resumeRegularly(basics.scheduler());
    indexPropagation.start(groups.catalog(), groups.groups());
    if (isInCluster) {
      controlPlane.startInCluster();
    } else {
      controlPlane.start(configuration.durability() != Durability.SYNC);
    }
    if (controls != null) {
      controls.start(groups.groups());
    }
    return controlPlane;
  }

  private Engine engine(
      NodeBasics basics, DataGroups groups, ControlPlane controlPlane, SideFlows flows) {
    TestControls controls = basics.controls();
    return new Engine(
        groups.catalog(),
        flows.router(),
        controlPlane,
        flows.transactions(),
        flows.streams(),
        basics.identity(),
        () -> address.getHostString() + ":" + address.getPort(),
        basics.scheduler(),
        basics.clock(),
        basics.capacities(),
        basics.fatalErrorHandler(),
        controls == null ? null : controls.requestFailures());
  }

  private static Contents contents(TableCatalog catalog, RequestRouter router) {
    return new Contents(
        catalog.tables().size(),
        catalog.tables().values().stream()
            .mapToLong(table -> router.countHere(table.partitionMap()).itemCount())
            .sum());
  }

  /** Whether clients should use this node now. */
  private BooleanSupplier readiness(DataGroups groups, @Nullable ClusterLink link) {
    BooleanSupplier cluster = link == null ? () -> true : link.readiness(groups);
    return () -> !closing && isInitialized.getAsBoolean() && cluster.getAsBoolean();
  }

  private void startHttp(
      NodeConfiguration configuration,
      JsonProtocol protocol,
      RequestHandler handler,
      Clock clock,
      RandomSource random)
      throws IOException {
    NodeMemory memory = configuration.memory();
    HttpServer http =
        open(
            new HttpServer(
                HttpServerConfiguration.builder()
                    .host(configuration.host())
                    .port(configuration.port())
                    .eventLoops(configuration.eventLoops())
                    .privatePath(AdminEndpoint.PATH)
                    .allowedOrigins(configuration.allowedOrigins())
                    .connectionsMax(configuration.connectionsMax())
                    .bufferedBytesMax(
                        memory.requestBytesMax() - (dax == null ? 0 : memory.daxShareBytes()))
                    .build(),
                handler,
                new ApiErrorPages(protocol),
                clock,
                new SplittableRandom(random.nextLong())));
    address = http.start();
  }

  /**
   * Starts a node. It serves requests when this method returns.
   *
   * @throws IllegalArgumentException if the configuration is invalid; the message lists all errors
   * @throws dev.partita.storage.StorageException if the data directory cannot be used, is in use or
   *     is damaged
   * @throws IOException if the node cannot listen
   */
  public static Node start(NodeConfiguration configuration) throws IOException {
    return start(configuration, () -> true);
  }

  /**
   * Like {@link #start(NodeConfiguration)}, for a caller that loads data first.
   *
   * @param isInitialized until it is true, readiness and health checks fail; must not block
   */
  public static Node start(NodeConfiguration configuration, BooleanSupplier isInitialized)
      throws IOException {
    if (!configuration.errors().isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", configuration.errors()));
    }
    Node node = new Node(isInitialized);
    try {
      node.run(configuration, Clock.SYSTEM, RandomSource.SYSTEM);
      return node;
    } catch (MetadataUnavailableException unavailable) {
      node.close();
      throw new IOException(
          "the metadata cannot be written: " + unavailable.getMessage(), unavailable);
    } catch (InterruptedException interrupted) {
      node.close();
      Thread.currentThread().interrupt();
      throw new IOException("the start was interrupted", interrupted);
    } catch (IOException | RuntimeException failed) {
      node.close();
      throw failed;
    }
  }

  private <T extends AutoCloseable> T open(T part) {
    parts.push(part);
    return part;
  }

  /** What the node contained when it started. */
  public Contents contents() {
    return contents;
  }

  /** The address where the node listens. */
  public InetSocketAddress address() {
    return address;
  }

  /** The URL of the DAX endpoint; null if there is none. */
  public @Nullable String daxUrl() {
    return dax == null ? null : dax.url();
  }

  /** All operations of the API that this node has. */
  List<Operation<?>> operations() {
    return operations;
  }

  /** Finishes requests in flight and stops. Closing twice has no effect. */
  @Override
  public void close() {
    closing = true;
    RuntimeException firstFailure = null;
    while (!parts.isEmpty()) {
      try {
        parts.pop().close();
      } catch (Exception failed) {
        if (firstFailure == null) {
          firstFailure = new IllegalStateException("stopping the node failed", failed);
        } else {
          firstFailure.addSuppressed(failed);
        }
      }
    }
    if (firstFailure != null) {
      throw firstFailure;
    }
  }
}
