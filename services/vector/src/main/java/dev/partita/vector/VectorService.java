package dev.partita.vector;

import dev.partita.base.Clock;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.engine.operation.ReadRunner;
import dev.partita.engine.router.RequestRouter;
import dev.partita.model.api.Operation;
import dev.partita.model.api.ResponseMemory;
import dev.partita.vector.graph.Graph;
import dev.partita.vector.graph.GraphSettings;
import dev.partita.vector.graph.Graphs;
import dev.partita.vector.search.ReplicaSearch;
import dev.partita.vector.search.SearchFormat;
import dev.partita.vector.search.SearchResult;
import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Vector search in one region of a node. */
public final class VectorService implements AutoCloseable {
  /** Of the results that are being built for other nodes; encoding copies them. */
  private static final long PEER_BYTES_MAX =
      Math.max(SearchResult.ITEM_BYTES_MAX * 5 / 4, Runtime.getRuntime().maxMemory() / 16);

  private final AtomicLong peerBytes = new AtomicLong();
  private final @Nullable Graphs graphs;
  private final Operation<?> operation;

  /**
   * What the service uses of the database.
   *
   * @param expectsShortRequests whether building graphs must leave room for other work
   */
  public record Host(
      TableCatalog catalog,
      Groups groups,
      RequestRouter router,
      ReadRunner reads,
      Capacities capacities,
      Clock clock,
      BooleanSupplier expectsShortRequests) {}

  /**
   * Starts the service.
   *
   * @param settings null for a database without files, whose searches are all exact
   */
  public VectorService(Host host, @Nullable GraphSettings settings) {
    graphs = settings == null ? null : startGraphs(host, settings);
    ReplicaSearch replicas = new ReplicaSearch(graphs, host.capacities);
    operation = new SearchVectors(host.router, host.groups, host.reads, replicas, host.capacities);
    host.groups.searchWith((replica, query) -> searchForPeer(replicas, replica, query));
  }

  private byte[] searchForPeer(ReplicaSearch replicas, ReplicationGroup replica, byte[] query) {
    AtomicLong taken = new AtomicLong();
    ResponseMemory memory =
        new ResponseMemory(bytes -> {
          taken.addAndGet(bytes);
          return peerBytes.addAndGet(bytes) <= PEER_BYTES_MAX;
        });
    try {
      return SearchFormat.encode(replicas.search(replica, SearchFormat.query(query), memory));
    } finally {
      peerBytes.addAndGet(-taken.get());
    }
  }

  private static Graphs startGraphs(Host host, GraphSettings settings) {
    Graphs graphs =
        new Graphs(host.catalog, host.groups, settings, host.clock, host.expectsShortRequests);
    if (Files.exists(settings.directory())) {
      graphs.start(); // Their index may have been deleted while this node was down.
    }
    host.catalog.listen(table -> {
      if (!VectorIndex.allOf(table).isEmpty()) {
        graphs.start();
      }
    });
    return graphs;
  }

  /** The operation SearchVectors. */
  public Operation<?> operation() {
    return operation;
  }

  /** The state of each graph on this node. */
  public List<Graph.Status> statuses() {
    return graphs == null ? List.of() : graphs.statuses();
  }

  @Override
  public void close() {
    if (graphs != null) {
      graphs.close();
    }
  }
}
