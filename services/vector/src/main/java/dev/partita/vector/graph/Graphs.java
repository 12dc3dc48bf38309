package dev.partita.vector.graph;

import dev.partita.base.Clock;
import dev.partita.base.thread.BulkThread;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.Leadership;
import dev.partita.engine.group.PartitionCounters;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionMove;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.storage.Directories;
import dev.partita.storage.StoreClosedException;
import dev.partita.vector.graph.GraphChoice.Wanted;
import dev.partita.vector.lucene.GraphBudget;
import dev.partita.vector.lucene.RecallPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The graphs of a region on this node. One thread creates, updates and removes them; it starts with
 * the first vector index, and Lucene is loaded with the first graph.
 */
public final class Graphs implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(Graphs.class);

  private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final long SURVEY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final Pattern DIRECTORY_NAME = Pattern.compile("\\d+-\\d+");

  private final TableCatalog catalog;
  private final Groups groups;
  private final GraphSettings settings;
  private final Pacer pacer;
  private final Shared shared;
  private final Map<Place, Graph> graphs = new ConcurrentHashMap<>();

  /** The leadership that each graph's group had at the last survey. */
  private final Map<Place, Leadership> leaderships = new HashMap<>();

  private List<TableDescriptor> tables = List.of();
  private long tablesVersion = -1;

  /** The only places that have a directory; null before the first survey. */
  private @Nullable Set<Place> kept;

  /** The places that have enough rows for a graph, but no heap. */
  private volatile Set<Place> omitted = Set.of();

  private @Nullable Thread thread;
  private volatile boolean isClosed;

  /** What all graphs use. */
  record Shared(Clock clock, GraphBudget budget, RecallPolicy recall, AtomicLong pendingBytes) {}

  private record Place(int group, int indexNumber) {
    String directoryName() {
      return group + "-" + indexNumber;
    }
  }

  private record Candidate(String table, VectorIndex index, ReplicationGroup replica) {
    Place place() {
      return new Place(replica.id().value(), index.number());
    }
  }

  /** Graphs that give way to short requests while {@code expectsShortRequests} says so. */
  public Graphs(
      TableCatalog catalog,
      Groups groups,
      GraphSettings settings,
      Clock clock,
      BooleanSupplier expectsShortRequests) {
    this.catalog = catalog;
    this.groups = groups;
    this.settings = settings;
    int processors = Runtime.getRuntime().availableProcessors();
    this.pacer = new Pacer(clock, expectsShortRequests, processors);
    this.shared =
        new Shared(
            clock,
            GraphBudget.of(
                settings.bufferBytes(),
                settings.mergeBytes(),
                processors,
                settings.spareBytes(),
                pacer::pause),
            settings.recall(),
            new AtomicLong(settings.pendingBytes()));
  }

  /** Starts the thread, unless it runs or this is closed. */
  public synchronized void start() {
    if (thread == null && !isClosed) {
      thread = BulkThread.factory("vector-graphs").newThread(this::run);
      thread.start();
    }
  }

  /** The graph of an index in a replica; null if there is none. */
  public @Nullable Graph find(ReplicationGroup replica, int indexNumber) {
    Graph graph = graphs.get(new Place(replica.id().value(), indexNumber));
    return graph != null && graph.group().equals(replica) ? graph : null;
  }

  /** Whether so many rows of an index in one group get a graph. */
  public boolean getsGraph(ReplicationGroup replica, int indexNumber, long rows) {
    return rows >= settings.rowsMin()
        && !omitted.contains(new Place(replica.id().value(), indexNumber));
  }

  /** The state of each graph. */
  public List<Graph.Status> statuses() {
    return graphs.values().stream().map(Graph::status).toList();
  }

  private void run() {
    long surveyNanos = shared.clock.monotonicNanos();
    while (!isClosed) {
      if (shared.clock.monotonicNanos() - surveyNanos >= 0) {
        survey();
        surveyNanos = shared.clock.monotonicNanos() + SURVEY_NANOS;
      }
      if (stepAll()) {
        pacer.pause();
      } else {
        LockSupport.parkNanos(graphs.isEmpty() ? SURVEY_NANOS : IDLE_NANOS);
      }
    }
    graphs.values().forEach(Graph::close);
  }

  private boolean stepAll() {
    long buffered = graphs.values().stream().mapToLong(Graph::bufferedBytes).sum();
    boolean isBusy = false;
    for (Graph graph : graphs.values()) {
      // Under pressure, the graphs that hold more than the average write a segment.
      boolean mustFlush =
          (buffered > settings.bufferBytes() && graph.bufferedBytes() * graphs.size() >= buffered)
              || graph.bufferedKeyBytes() * graphs.size() > settings.pendingBytes() / 4;
      isBusy |= graph.step(mustFlush);
    }
    return isBusy;
  }

  /** Creates the graphs that are missing, and removes those that are no longer needed. */
  private void survey() {
    try {
      long version = catalog.version();
      if (version != tablesVersion) {
        tables =
            catalog.tables().values().stream()
                .filter(table -> !VectorIndex.allOf(table).isEmpty())
                .toList();
        tablesVersion = version;
      }
      List<Candidate> chosen = choose();
      Set<Place> needed = chosen.stream().map(Candidate::place).collect(Collectors.toSet());
      for (Place place : Set.copyOf(graphs.keySet())) {
        if (!needed.contains(place)) {
          remove(place);
        }
      }
      chosen.forEach(this::ensure);
      if (!needed.equals(kept)) {
        deleteOtherDirectories(needed);
        kept = needed;
      }
    } catch (StoreClosedException replaced) {
      LOGGER.debug("a store was closed during the survey of vector indexes", replaced);
    } catch (IOException | RuntimeException failure) {
      LOGGER.warn("failed to survey the vector indexes: {}", failure.toString());
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(5));
    }
  }

  private List<Candidate> choose() {
    List<Wanted<Candidate>> wanted = new ArrayList<>();
    for (TableDescriptor table : tables) {
      for (VectorIndex index : VectorIndex.allOf(table)) {
        if (index.followsChanges()) {
          for (ReplicationGroup replica : groups.all()) {
            offer(new Candidate(table.name(), index, replica), wanted);
          }
        }
      }
    }
    List<Candidate> chosen = GraphChoice.of(wanted, settings.graphsMax());
    Set<Place> others = new HashSet<>();
    wanted.forEach(each -> others.add(each.graph().place()));
    chosen.forEach(each -> others.remove(each.place()));
    if (omitted.isEmpty() && !others.isEmpty()) {
      LOGGER.warn(
          "the heap holds only {} vector graphs, so searches scan the smallest indexes;"
              + " raise the setting 'memory'",
          settings.graphsMax());
    }
    omitted = others;
    return chosen;
  }

  /** An open graph is kept down to half the minimum, and grows with a partition that moves in. */
  private void offer(Candidate candidate, List<Wanted<Candidate>> wanted) {
    ReplicationGroup replica = candidate.replica;
    PartitionMap map = candidate.index.partitionMap();
    Place place = candidate.place();
    boolean isOpen = graphs.containsKey(place);
    boolean exists = isOpen || (kept == null && Files.exists(directory(place)));
    boolean isGrowing = false;
    for (PartitionMove move : map.moves()) {
      isGrowing |= move.stage() == PartitionMove.Stage.MOVING && move.target().equals(replica.id());
    }
    long rows = 0;
    for (PartitionPlacement placement : map.partitions()) {
      if (placement.group().equals(replica.id())) {
        PartitionCounters counters = replica.counters(placement.partition());
        if (counters == null && exists) {
          // The replica is behind the catalog, or ahead of it.
          wanted.add(new Wanted<>(candidate, Long.MAX_VALUE, exists));
          return;
        }
        rows += counters == null ? 0 : counters.itemCount();
      }
    }
    if (isGrowing || (isOpen ? 2 * rows : rows) >= settings.rowsMin()) {
      wanted.add(new Wanted<>(candidate, rows, exists));
    }
  }

  private Path directory(Place place) {
    return settings.directory().resolve(place.directoryName());
  }

  private void ensure(Candidate candidate) {
    ReplicationGroup replica = candidate.replica;
    VectorIndex index = candidate.index;
    Place place = candidate.place();
    Graph graph = find(replica, index.number());
    if (graph == null) {
      remove(place);
      graph = new Graph(replica, candidate.table, index, directory(place), shared);
      graphs.put(place, graph);
    }
    // A log without other replicas does not report an entry whose outcome was unknown at first.
    Leadership earlier = leaderships.put(place, replica.leadership());
    if (earlier != null && !earlier.equals(replica.leadership()) && !groups.isReplicated()) {
      graph.missedChanges();
    }
  }

  private void remove(Place place) {
    leaderships.remove(place);
    Graph graph = graphs.remove(place);
    if (graph != null) {
      graph.close();
    }
  }

  private void deleteOtherDirectories(Set<Place> needed) throws IOException {
    if (Files.isDirectory(settings.directory())) {
      Set<String> others = new HashSet<>(Directories.names(settings.directory()));
      needed.forEach(place -> others.remove(place.directoryName()));
      others.removeIf(name -> !DIRECTORY_NAME.matcher(name).matches());
      for (String name : others) {
        Directories.deleteTree(settings.directory().resolve(name));
      }
    }
  }

  @Override
  public void close() {
    Thread running;
    synchronized (this) {
      isClosed = true;
      running = thread;
    }
    if (running != null) {
      LockSupport.unpark(running);
      try {
        running.join();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
