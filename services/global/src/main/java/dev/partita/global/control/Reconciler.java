package dev.partita.global.control;

import dev.partita.engine.feed.Blocking;
import dev.partita.engine.metadata.GlobalTable;
import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.global.replication.ReplicationProgress;
import dev.partita.model.api.ApiException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On the metadata leader, drives each replicated table toward its desired state and keeps the other
 * members informed. A member that cannot be reached delays no other.
 */
final class Reconciler implements Runnable {

  private static final Logger LOGGER = LoggerFactory.getLogger(Reconciler.class);

  private static final long BUSY_MILLIS = 20;
  private static final long IDLE_MILLIS = 200;
  private static final long RETRY_MILLIS = 250;

  /** How often unchanged versions are exchanged, so that a removed member finds out. */
  private static final long EXCHANGE_MILLIS = 2_000;

  /** With many tables the interval grows, which bounds the rate of messages. */
  private static final long EXCHANGE_MILLIS_PER_TABLE = 20;

  private static final long SPREAD_MILLIS = 1_000;
  private static final int TASKS_PER_REGION = 8;

  private final ControlHost host;
  private final LocalReplicas local;
  private final Coordination coordination;
  private final ReplicationProgress progress;
  private final ExecutorService threads;
  private final Semaphore changed = new Semaphore(0);
  private final Map<String, Semaphore> tasksByRegion = new ConcurrentHashMap<>();
  private final Map<Integer, Tracked> tables = new ConcurrentHashMap<>();
  private long leadership;

  /** What is known of one replicated table. */
  private final class Tracked {
    final Transitions transitions = new Transitions(host, local, coordination, progress);
    final Task steps = new Task();
    final Map<Integer, Task> exchanges = new ConcurrentHashMap<>();
  }

  /** Work that is repeated, never concurrently. */
  private static final class Task {
    volatile boolean running;
    volatile long endedNanos = System.nanoTime();
    volatile @Nullable String failure;

    /** Of an exchange: the version that the member has seen, and what it said. */
    volatile @Nullable GlobalTable sent;

    volatile Message.Standing standing = Message.Standing.PRESENT;

    boolean hasRested(long millis) {
      return System.nanoTime() - endedNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
    }
  }

  @FunctionalInterface
  private interface Work {
    void run() throws IOException;
  }

  Reconciler(
      ControlHost host,
      LocalReplicas local,
      Coordination coordination,
      ReplicationProgress progress,
      ExecutorService threads) {
    this.host = host;
    this.local = local;
    this.coordination = coordination;
    this.progress = progress;
    this.threads = threads;
  }

  /** Looks at the tables soon. Does not block. */
  void wake() {
    if (changed.availablePermits() == 0) {
      changed.release();
    }
  }

  @Override
  public void run() {
    try {
      while (true) {
        boolean isBusy = false;
        try {
          isBusy = reconcile();
        } catch (RuntimeException | OutOfMemoryError failure) {
          LOGGER.error("failed to reconcile global tables; retrying", failure);
        }
        var _ = changed.tryAcquire(isBusy ? BUSY_MILLIS : IDLE_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns whether a table has something left to do. */
  private boolean reconcile() {
    TableCatalog catalog = host.catalog();
    if (!catalog.isLed() || leadership != catalog.leaderships()) {
      leadership = catalog.leaderships();
      tables.clear();
      return false;
    }
    Set<Integer> replicated = new HashSet<>();
    boolean isBusy = false;
    for (TableDescriptor table : catalog.tables().values()) {
      ReplicationRecord record = table.replication();
      if (record != null) {
        replicated.add(table.tableId());
        isBusy |= reconcile(table, record);
      }
    }
    tables.keySet().retainAll(replicated);
    return isBusy;
  }

  private boolean reconcile(TableDescriptor table, ReplicationRecord record) {
    Tracked tracked = tables.computeIfAbsent(table.tableId(), _ -> new Tracked());
    boolean isBusy = tracked.transitions.isDue(table, record);
    if (isBusy) {
      start(table, tracked.steps, host.region(), () -> tracked.transitions.step(table, record));
    }
    tracked.exchanges.keySet().removeIf(number -> record.global().member(number) == null);
    long interval = Math.max(EXCHANGE_MILLIS, EXCHANGE_MILLIS_PER_TABLE * tables.size());
    for (Member member : record.others()) {
      Task task = tracked.exchanges.computeIfAbsent(member.number(), _ -> new Task());
      boolean isBehind = !record.global().equals(task.sent);
      isBusy |= isBehind && task.failure == null;
      if (isBehind || task.hasRested(interval)) {
        start(table, task, member.region(), () -> exchange(table, record, member, tracked, task));
      }
    }
    return isBusy;
  }

  private void start(TableDescriptor table, Task task, String region, Work work) {
    Semaphore tasks = tasksByRegion.computeIfAbsent(region, _ -> new Semaphore(TASKS_PER_REGION));
    if (task.running
        || (task.failure != null && !task.hasRested(RETRY_MILLIS))
        || !tasks.tryAcquire()) {
      return;
    }
    task.running = true;
    threads.execute(() -> {
      try {
        work.run();
        task.failure = null;
      } catch (IOException | ApiException unavailable) {
        task.failure = unavailable.toString();
        LOGGER.debug("global table {} waits: {}", table.name(), unavailable.toString());
      } catch (RuntimeException defect) {
        if (!defect.toString().equals(task.failure)) {
          LOGGER.error("failed to reconcile global table {}; retrying", table.name(), defect);
        }
        task.failure = defect.toString();
      } finally {
        task.endedNanos = System.nanoTime();
        task.running = false;
        tasks.release();
      }
    });
  }

  private void exchange(
      TableDescriptor table, ReplicationRecord record, Member member, Tracked tracked, Task task)
      throws IOException {
    Message.Response response = coordination.exchange(table, record.global(), member, null);
    Message.Standing standing = response.standing();
    boolean isNews = standing != task.standing;
    task.standing = standing;
    if (standing == Message.Standing.REFUSED) {
      if (isNews) {
        LOGGER.warn(
            "region {} refuses a replica of table {}: {}",
            member.region(),
            table.name(),
            response.reason());
      }
      if (member.status() == Member.Status.CREATING) {
        coordination.advance(table, member, global -> global.without(member.number()));
      }
    } else if (standing == Message.Standing.ABSENT && member.status() == Member.Status.CREATING) {
      if (!member.isUnclaimed()) {
        addAgain(table, member);
      }
    } else if (standing == Message.Standing.ABSENT) {
      if (record.self().status() != Member.Status.ACTIVE && isAbandoned(record, tracked)) {
        // This replica was joining or leaving, and nobody is left to confirm that.
        local.editRecord(table, own -> own.with(own.global().without(own.ownNumber())));
      } else if (isNews && !member.isLeaving()) {
        LOGGER.warn(
            "region {} has no replica of table {}; if it is lost, run 'partita regions remove'",
            member.region(),
            table.name());
      }
    }
    task.sent = record.global();
  }

  /** What a lost table had acknowledged is void, so all senders start over with a new member. */
  private void addAgain(TableDescriptor table, Member lost) throws IOException {
    coordination.advance(
        table,
        lost,
        global -> {
          GlobalTable rest = global.withLost(lost.number());
          return rest.nextNumber() < GlobalTable.NUMBERS_MAX
              ? rest.with(lost.successor(rest.nextNumber()))
              : rest;
        });
    LOGGER.warn(
        "region {} has lost its new replica of table {}; the copy starts again",
        lost.region(),
        table.name());
  }

  private static boolean isAbandoned(ReplicationRecord record, Tracked tracked) {
    return record.others().stream()
        .map(member -> tracked.exchanges.get(member.number()))
        .allMatch(task -> task != null && task.standing == Message.Standing.ABSENT);
  }

  /**
   * Waits briefly until the reachable members have the present version, so that a client sees its
   * change in all regions of a healthy global table.
   */
  void awaitSpread(String name) throws InterruptedIOException {
    TableDescriptor table = host.catalog().find(name);
    ReplicationRecord record = table == null ? null : table.replication();
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(SPREAD_MILLIS);
    while (table != null
        && record != null
        && !hasSpread(table, record)
        && System.nanoTime() - deadline < 0) {
      Blocking.pause(2);
    }
  }

  private boolean hasSpread(TableDescriptor table, ReplicationRecord record) {
    if (LocalReplicas.recordOf(host.catalog().find(table.name()), table) == null) {
      return true;
    }
    Tracked tracked = tables.get(table.tableId());
    for (Member member : record.others()) {
      Task task = tracked == null ? null : tracked.exchanges.get(member.number());
      GlobalTable sent = task == null ? null : task.sent;
      boolean knows = sent != null && !record.global().isAfter(sent);
      if (!knows && (task == null || task.failure == null)) {
        return false;
      }
    }
    return true;
  }
}
