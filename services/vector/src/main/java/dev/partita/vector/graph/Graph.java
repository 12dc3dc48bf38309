package dev.partita.vector.graph;

import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.base.retry.Backoff;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Directories;
import dev.partita.storage.StoreClosedException;
import dev.partita.storage.WriteSet;
import dev.partita.storage.format.ItemKeyFormat;
import dev.partita.storage.format.KeyRange;
import dev.partita.vector.lucene.GraphBudget;
import dev.partita.vector.lucene.GraphChanges;
import dev.partita.vector.lucene.GraphFiles;
import dev.partita.vector.lucene.GraphView;
import dev.partita.vector.lucene.RecallPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The graph of one vector index in one replica. It hears of every row that changes, and compares
 * itself with the store whenever it may have missed some: after a start, an overflow, a failure or
 * a replaced store. Only one thread calls {@link #step} and {@link #close}.
 */
public final class Graph {
  private static final Logger LOGGER = LoggerFactory.getLogger(Graph.class);

  /** Each search reads the buffered rows, but each publication makes a segment. */
  private static final int PUBLISHED_ROWS_MIN = 64;

  /** Bounds the memory of a search. With more pending rows it does without the graph. */
  private static final int SEARCHED_PENDING_MAX = 100_000;

  private static final long PUBLISH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long COMMIT_NANOS = TimeUnit.SECONDS.toNanos(60);
  private static final long QUIET_COMMIT_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final long SAMPLE_REST_NANOS_MAX = TimeUnit.SECONDS.toNanos(60);
  private static final Backoff RETRY = new Backoff(1_000, 60_000);

  /** Failures to open that may be transient cause a rebuild after this many in a row. */
  private static final int OPEN_ATTEMPTS = 5;

  /** Sampling searches rests this many times as long as it works; less until it has a result. */
  private static final int SAMPLE_REST = 200;

  private static final int FIRST_SAMPLES_REST = 4;

  private final ReplicationGroup group;
  private final String tableName;
  private final VectorIndex index;
  private final Path directory;
  private final GraphBudget budget;
  private final RecallPolicy recall;
  private final Clock clock;
  private final PendingRows pending;
  private final Consumer<WriteSet> observer = this::applied;

  /** Grows whenever the graph may lack rows that are not pending. */
  private final AtomicLong gaps = new AtomicLong();

  private final AtomicLong failures = new AtomicLong();
  private final AtomicReference<@Nullable Throwable> searchFailure = new AtomicReference<>();

  /** The {@link #version} with which the graph was last reconciled. */
  private volatile long reconciled = -1;

  private volatile @Nullable GraphFiles files;
  private volatile boolean hasDeletedRange;
  private volatile boolean wasSearched;
  private volatile boolean isSettled;

  private @Nullable Reconciliation reconciliation;
  private long reconciling;
  private long changedNanos;
  private long publishedNanos;
  private long committedNanos;
  private long sampleNanos;
  private long retryNanos;
  private long retryDelayMillis;
  private int failedOpens;
  private boolean isWaitingForSpace;

  /**
   * What a search reads.
   *
   * @param pending the keys of rows that the view lacks, or has in an older version
   */
  public record Reading(Set<Bytes> pending, GraphView view) {}

  /**
   * The state of a graph, for operators.
   *
   * @param isReady whether searches use it
   * @param isSettled whether it has no changes, merges or measurements left
   * @param recall empty until it has been measured
   */
  public record Status(
      String table,
      String index,
      int group,
      boolean isReady,
      boolean isSettled,
      long pendingRows,
      long failures,
      OptionalDouble recall) {}

  Graph(
      ReplicationGroup group,
      String tableName,
      VectorIndex index,
      Path directory,
      Graphs.Shared shared) {
    this.group = group;
    this.tableName = tableName;
    this.index = index;
    this.directory = directory;
    this.budget = shared.budget();
    this.recall = shared.recall();
    this.clock = shared.clock();
    this.pending = new PendingRows(shared.pendingBytes());
    this.retryNanos = clock.monotonicNanos();
    this.changedNanos = retryNanos;
    this.publishedNanos = retryNanos;
    this.committedNanos = retryNanos;
    this.sampleNanos = retryNanos;
    group.observers().add(observer);
  }

  ReplicationGroup group() {
    return group;
  }

  private void applied(WriteSet writeSet) {
    writeSet.forEachChangedKey(
        ColumnFamily.ITEMS,
        key -> {
          if (ItemKeyFormat.tableId(key) == index.number() && !pending.add(key)) {
            missedChanges();
          }
        });
    writeSet.forEachDeletedRange((family, range) -> {
      if (family == ColumnFamily.ITEMS
          && ItemKeyFormat.tableId(range.start().array()) == index.number()) {
        hasDeletedRange = true;
      }
    });
  }

  /** The store may have rows of which the graph has not heard. */
  void missedChanges() {
    gaps.incrementAndGet();
  }

  private long version() {
    return gaps.get() + group.replacements();
  }

  /** Opens the graph for a search of some key ranges; null while it is incomplete. */
  public @Nullable Reading read(List<KeyRange> ranges) throws IOException {
    long version = version();
    GraphFiles present = files;
    if (present == null || reconciled != version) {
      return null;
    }
    wasSearched = true;
    Set<Bytes> keys = pending.keys(ranges, SEARCHED_PENDING_MAX);
    return keys != null && version() == version ? new Reading(keys, present.view()) : null;
  }

  /** A search has failed in the graph's files. They are verified, and rebuilt if necessary. */
  public void searchFailed(Throwable failure) {
    searchFailure.set(failure);
    missedChanges();
  }

  Status status() {
    GraphFiles present = files;
    boolean isReady = present != null && reconciled == version();
    long rows = (long) pending.waitingCount() + pending.bufferedCount();
    return new Status(
        tableName,
        index.name(),
        group.id().value(),
        isReady,
        isReady && isSettled && rows == 0,
        rows,
        failures.get(),
        present == null ? OptionalDouble.empty() : present.recall());
  }

  long bufferedKeyBytes() {
    return pending.bufferedBytes();
  }

  long bufferedBytes() {
    GraphFiles present = files;
    try {
      return present == null ? 0 : present.bufferedBytes();
    } catch (IllegalStateException failed) {
      return 0; // The next step meets the same failure.
    }
  }

  /**
   * Does a few milliseconds of work.
   *
   * @param mustFlush whether memory is short
   * @return whether more work waits
   */
  boolean step(boolean mustFlush) {
    Throwable reported = searchFailure.getAndSet(null);
    if (reported != null && files != null) {
      fail(reported);
    }
    if (files == null) {
      pending.clear();
      if (clock.monotonicNanos() - retryNanos < 0
          || (isWaitingForSpace && group.isShortOfSpace())) {
        return false;
      }
    }
    try {
      GraphFiles present = files;
      if (present != null) {
        return step(present, mustFlush);
      }
      // Also on a full disk: opening deletes the files of a failed merge, which may have filled it.
      open();
      isWaitingForSpace = group.isShortOfSpace();
      if (isWaitingForSpace) {
        closeFiles();
      }
      return !isWaitingForSpace;
    } catch (StoreClosedException replaced) {
      missedChanges();
    } catch (IOException | RuntimeException | InternalError failure) {
      // InternalError is how the JVM reports a mapped file that was cut off.
      fail(failure);
    }
    return false;
  }

  private void open() throws IOException {
    missedChanges();
    try {
      files = new GraphFiles(directory, index.schema(), budget, recall);
    } catch (IOException | RuntimeException | InternalError failure) {
      if (!GraphFiles.isDamage(failure) && ++failedOpens < OPEN_ATTEMPTS) {
        throw failure;
      }
      LOGGER.warn("{}: failed to open the graph, rebuilding it: {}", this, causes(failure));
      failures.incrementAndGet();
      Directories.deleteTree(directory);
      files = new GraphFiles(directory, index.schema(), budget, recall);
    }
    failedOpens = 0;
  }

  private boolean step(GraphFiles present, boolean mustFlush) throws IOException {
    if (reconciliation == null && (reconciled != version() || hasDeletedRange)) {
      hasDeletedRange = false;
      reconciling = version();
      if (reconciled != reconciling) {
        pending.clear();
      }
      reconciliation = new Reconciliation(group, index.number(), present);
      isSettled = false;
    }
    boolean isBusy =
        reconciliation == null ? indexPending(present) : reconcile(present, reconciliation);
    long now = clock.monotonicNanos();
    if (isBusy) {
      changedNanos = now;
      isSettled = false;
    }
    boolean isQuiet = now - changedNanos >= QUIET_NANOS;
    boolean isWanted =
        wasSearched
            && pending.bufferedCount() >= PUBLISHED_ROWS_MIN
            && now - publishedNanos >= PUBLISH_NANOS;
    if (mustFlush || isWanted || (isQuiet && !isSettled)) {
      publish(present);
    }
    // While rows keep arriving, only a graph that is being searched spends time on this.
    boolean isMeasuring =
        reconciliation == null && !isSettled && (!isBusy || wasSearched) && present.measureRecall();
    if (isQuiet && !isSettled) {
      isSettled = !present.consolidate() && !isMeasuring;
    }
    if (now - committedNanos >= (isQuiet ? QUIET_COMMIT_NANOS : COMMIT_NANOS)) {
      present.commit();
      committedNanos = now;
      retryDelayMillis = isSettled ? 0 : retryDelayMillis;
    }
    if (reconciliation == null && !isMeasuring) {
      sampleRecall(present);
    }
    return isBusy || isMeasuring;
  }

  private void sampleRecall(GraphFiles present) throws IOException {
    long began = clock.monotonicNanos();
    if (began - sampleNanos >= 0 && present.sampleRecall()) {
      long ended = clock.monotonicNanos();
      long rest = (ended - began) * (present.isSampled() ? SAMPLE_REST : FIRST_SAMPLES_REST);
      sampleNanos = ended + Math.min(rest, SAMPLE_REST_NANOS_MAX);
    }
  }

  private boolean reconcile(GraphFiles present, Reconciliation running) throws IOException {
    if (!running.step()) {
      reconciliation = null;
      running.close();
      publish(present);
      reconciled = reconciling;
    }
    return true;
  }

  private boolean indexPending(GraphFiles present) throws IOException {
    if (pending.waitingCount() == 0) {
      return false;
    }
    GraphChanges changes = present.changes();
    try (GraphView published = present.view()) {
      for (int count = 0; count < changes.capacity(); count++) {
        PendingRows.Taken next = pending.take();
        if (next == null) {
          break;
        }
        StoredItem row = group.items().read(next.key());
        if (row == null) {
          changes.delete(next.key());
        } else {
          changes.put(next.key(), row.item(), next.wasBuffered() ? null : published);
        }
      }
    }
    changes.apply();
    return true;
  }

  private void publish(GraphFiles present) throws IOException {
    wasSearched = false;
    present.publish();
    pending.clearBuffered();
    publishedNanos = clock.monotonicNanos();
  }

  private void fail(Throwable failure) {
    LOGGER.warn("{}: the graph failed and will be reopened: {}", this, causes(failure));
    LOGGER.debug("failure of a graph", failure);
    failures.incrementAndGet();
    closeFiles();
    isWaitingForSpace = false;
    retryDelayMillis = RETRY.nextMillis(retryDelayMillis);
    retryNanos = clock.monotonicNanos() + TimeUnit.MILLISECONDS.toNanos(retryDelayMillis);
  }

  /** Lucene reports the failure of a merge only as the cause of a later exception. */
  private static String causes(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? failure.toString() : failure + ", caused by " + causes(cause);
  }

  private void closeFiles() {
    missedChanges();
    try (GraphFiles _ = files;
        Reconciliation _ = reconciliation) {
      files = null;
      reconciliation = null;
    } catch (IOException | RuntimeException failure) {
      LOGGER.warn("{}: failed to close the graph: {}", this, failure.toString());
    }
  }

  void close() {
    group.observers().remove(observer);
    closeFiles();
    pending.clear();
  }

  @Override
  public String toString() {
    return "vector index %s of table %s in group %d"
        .formatted(index.name(), tableName, group.id().value());
  }
}
