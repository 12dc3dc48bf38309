package dev.partita.vector.search;

import dev.partita.base.Bytes;
import dev.partita.base.InvariantBrokenException;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.capacity.PartitionMeter;
import dev.partita.engine.capacity.Throttle;
import dev.partita.engine.group.GroupSnapshot;
import dev.partita.engine.group.ItemCursor;
import dev.partita.engine.group.PartitionCounters;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.ThrottledException;
import dev.partita.engine.group.WrongPartitionException;
import dev.partita.model.api.ResponseMemory;
import dev.partita.storage.Direction;
import dev.partita.storage.StorageException;
import dev.partita.storage.format.KeyRange;
import dev.partita.vector.graph.Graph;
import dev.partita.vector.graph.Graphs;
import dev.partita.vector.lucene.GraphView;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Searches the replicas of this node. Every result is read from the store, filtered and scored
 * there: a graph only proposes keys. Thread-safe.
 */
public final class ReplicaSearch {
  /** The most that a search reads in place of a graph: about a second or two. */
  private static final long SCANNED_BYTES_MAX = 512L << 20;

  private final @Nullable Graphs graphs;
  private final Capacities capacities;

  /** Searches with {@code graphs}, or always exactly if that is null. */
  public ReplicaSearch(@Nullable Graphs graphs, Capacities capacities) {
    this.graphs = graphs;
    this.capacities = capacities;
  }

  /** May read the disk, and fails as reads of a group do. */
  public SearchResult search(ReplicationGroup replica, VectorQuery query, ResponseMemory memory) {
    checkPartitions(replica, query);
    charge(query);
    SearchResult result = searchGraph(replica, query, memory);
    if (result == null) {
      result = scan(replica, query, memory);
    }
    checkPartitions(replica, query);
    return result;
  }

  /** A partition may be split or move away at any time. */
  private static void checkPartitions(ReplicationGroup replica, VectorQuery query) {
    for (VectorQuery.Part part : query.parts()) {
      PartitionDescriptor descriptor = replica.descriptor(part.partition());
      if (descriptor == null || !descriptor.range().contains(part.range())) {
        throw new WrongPartitionException();
      }
    }
  }

  private void charge(VectorQuery query) {
    int index = query.index().number();
    long bytes = (long) VectorQuery.baseBytes(query.vector().length);
    for (VectorQuery.Part part : query.parts()) {
      PartitionMeter meter = capacities.partition(index, part.partition().value());
      byte[] key = part.range().start().array();
      Throttle.Limit limit = meter.refuses(Throttle.Access.READ, key, meter.nanos());
      if (limit != null) {
        throw new ThrottledException(index, part.partition(), limit);
      }
      meter.chargeSearch(bytes / query.parts().size(), key);
    }
  }

  /** Null if the rows must be scanned. */
  private @Nullable SearchResult searchGraph(
      ReplicationGroup replica, VectorQuery query, ResponseMemory memory) {
    Graph graph = graphs == null ? null : graphs.find(replica, query.index().number());
    if (graph == null) {
      return null;
    }
    try {
      Graph.Reading reading = graph.read(query.ranges());
      return reading == null ? null : searchGraph(replica, query, memory, reading);
    } catch (StorageException | InvariantBrokenException ofRows) {
      throw ofRows;
    } catch (IOException | RuntimeException | InternalError ofGraph) {
      graph.searchFailed(ofGraph);
      return null;
    }
  }

  private @Nullable SearchResult searchGraph(
      ReplicationGroup replica, VectorQuery query, ResponseMemory memory, Graph.Reading reading)
      throws IOException {
    try (GraphView view = reading.view();
        GroupSnapshot snapshot = replica.snapshot()) {
      BestRows best = new BestRows(query, snapshot.items());
      long bytes = 0;
      for (Bytes key : reading.pending()) {
        StoredItem row = snapshot.items().read(key.array());
        best.offer(key.array(), row);
        bytes += StoredItem.sizeOf(row);
        if (bytes > SCANNED_BYTES_MAX) {
          return SearchResult.Refusal.BUILDING;
        }
      }
      if (new Rescoring(query, snapshot.items(), best, reading.pending()).run(view)) {
        return best.result(memory);
      }
      // The graph's best guess serves only where an exact scan would take too long.
      SearchResult exact = scan(replica, query, memory);
      return exact == SearchResult.Refusal.BUILDING && best.threshold() > Double.NEGATIVE_INFINITY
          ? best.result(memory)
          : exact;
    }
  }

  private SearchResult scan(ReplicationGroup replica, VectorQuery query, ResponseMemory memory) {
    long rows = 0;
    long storedBytes = 0;
    for (VectorQuery.Part part : query.parts()) {
      PartitionCounters counters = replica.counters(part.partition());
      rows += counters == null ? 0 : counters.itemCount();
      storedBytes += counters == null ? 0 : counters.itemBytes();
    }
    // Without a graph to wait for, a scan runs to its end.
    boolean getsGraph = graphs != null && graphs.getsGraph(replica, query.index().number(), rows);
    long bytesLeft = getsGraph ? SCANNED_BYTES_MAX : Long.MAX_VALUE;
    if (query.scope() == null && storedBytes > bytesLeft) {
      return SearchResult.Refusal.BUILDING;
    }
    try (GroupSnapshot snapshot = replica.snapshot()) {
      BestRows best = new BestRows(query, snapshot.items());
      for (KeyRange range : query.ranges()) {
        try (ItemCursor cursor = snapshot.items().cursor(range, Direction.FORWARD)) {
          for (StoredItem row = cursor.next(); row != null; row = cursor.next()) {
            best.offer(cursor.key(), row);
            bytesLeft -= row.size();
            if (bytesLeft < 0) {
              return SearchResult.Refusal.BUILDING;
            }
          }
        }
      }
      return best.result(memory);
    }
  }
}
