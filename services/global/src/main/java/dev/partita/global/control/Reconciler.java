package dev.partita.global.control;

import dev.partita.base.Scheduler;
import dev.partita.base.retry.Backoff;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.metadata.GlobalTable;
import dev.partita.engine.metadata.Member;
import dev.partita.engine.metadata.ReplicationRecord;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Defects;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import dev.partita.engine.task.TaskRunner;
import dev.partita.engine.task.TaskSettings;
import dev.partita.global.replication.ReplicationProgress;
import dev.partita.model.api.ApiException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * On the metadata leader, drives each replicated table toward its desired state and keeps the other
 * members informed. A member that cannot be reached delays no other.
 */
final class Reconciler implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(Reconciler.class);

  private static final long BUSY_MILLIS = 20;
  private static final long IDLE_MILLIS = 200;
  private static final long RETRY_MILLIS = 250;

  /** How often unchanged versions are exchanged, so that a removed member finds out. */
  private static final long EXCHANGE_MILLIS = 2_000;

  /** With many tables the interval grows, which bounds the rate of messages. */
  private static final long EXCHANGE_MILLIS_PER_TABLE = 20;

  private static final long SPREAD_MILLIS = 1_000;
  private static final long STOP_MILLIS = 5_000;
  private static final int TASKS_PER_REGION = 8;

  private final ControlHost host;
  private final LocalReplicas local;
  private final Coordination coordination;
  private final ReplicationProgress progress;
  private final TaskRunner<Supervisor> runner;
  private final Map<String, Semaphore> tasksByRegion = new ConcurrentHashMap<>();

  /** What is known of one replicated table. */
  private final class Tracked {
    final Transitions transitions = new Transitions(host, local, coordination, progress);
    final Slot steps = new Slot();
    final Map<Integer, Slot> exchanges = new ConcurrentHashMap<>();
  }

  /** Work that is repeated, never concurrently. */
  private static final class Slot {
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

  /** A step on {@code scheduler} blocks while the work of an ended leadership stops. */
  Reconciler(
      ControlHost host,
      LocalReplicas local,
      Coordination coordination,
      ReplicationProgress progress,
      Scheduler scheduler) {
    this.host = host;
    this.local = local;
    this.coordination = coordination;
    this.progress = progress;
    this.runner =
        new TaskRunner<>(
            TaskSettings.of("global-tables", scheduler)
                .withBackoff(new Backoff(IDLE_MILLIS, IDLE_MILLIS)),
            host.catalog().taskOwner(),
            (_, context) -> new Supervisor(context));
  }

  /** Starts to reconcile whenever this node is the metadata leader. */
  void start() {
    host.catalog()
        .listen(table -> {
          if (table.replication() != null) {
            runner.wake();
          }
        });
    runner.start();
  }

  /** What one leadership knows and runs. Its steps only start work, which blocks elsewhere. */
  private final class Supervisor implements Task {
    final Map<Integer, Tracked> tables = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final TaskContext context;

    Supervisor(TaskContext context) {
      this.context = context;
    }

    @Override
    public long step() {
      Set<Integer> replicated = new HashSet<>();
      boolean isBusy = false;
      for (TableDescriptor table : host.catalog().tables().values()) {
        ReplicationRecord record = table.replication();
        if (record != null) {
          replicated.add(table.tableId());
          isBusy |= reconcile(table, record);
        }
      }
      tables.keySet().retainAll(replicated);
      return isBusy ? BUSY_MILLIS : IDLE_MILLIS;
    }

    /** Returns whether the table has something left to do. */
    private boolean reconcile(TableDescriptor table, ReplicationRecord record) {
      Tracked tracked = tables.computeIfAbsent(table.tableId(), _ -> new Tracked());
      boolean isBusy = tracked.transitions.isDue(table, record);
      if (isBusy) {
        start(table, tracked.steps, host.region(), () -> tracked.transitions.step(table, record));
      }
      tracked.exchanges.keySet().removeIf(number -> record.global().member(number) == null);
      long interval = Math.max(EXCHANGE_MILLIS, EXCHANGE_MILLIS_PER_TABLE * tables.size());
      for (Member member : record.others()) {
        Slot slot = tracked.exchanges.computeIfAbsent(member.number(), _ -> new Slot());
        boolean isBehind = !record.global().equals(slot.sent);
        isBusy |= isBehind && slot.failure == null;
        if (isBehind || slot.hasRested(interval)) {
          start(table, slot, member.region(), () -> exchange(table, record, member, tracked, slot));
        }
      }
      return isBusy;
    }

    private void start(TableDescriptor table, Slot slot, String region, Work work) {
      Semaphore tasks = tasksByRegion.computeIfAbsent(region, _ -> new Semaphore(TASKS_PER_REGION));
      if (context.isOver()
          || slot.running
          || (slot.failure != null && !slot.hasRested(RETRY_MILLIS))
          || !tasks.tryAcquire()) {
        return;
      }
      slot.running = true;
      threads.execute(() -> {
        try {
          work.run();
          slot.failure = null;
        } catch (IOException | ApiException unavailable) {
          slot.failure = unavailable.toString();
          LOGGER.debug("global table {} waits: {}", table.name(), unavailable.toString());
        } catch (RuntimeException defect) {
          if (!context.isOver()) {
            Defects.haltIfFatal("the reconciliation of a global table", defect);
          }
          if (!defect.toString().equals(slot.failure)) {
            // The interrupt at the end of a leadership can cause any failure.
            LOGGER
                .atLevel(context.isOver() ? Level.DEBUG : Level.ERROR)
                .setCause(defect)
                .log("failed to reconcile global table {}; retrying", table.name());
          }
          slot.failure = defect.toString();
        } finally {
          slot.endedNanos = System.nanoTime();
          slot.running = false;
          tasks.release();
        }
      });
    }

    @Override
    public void end() {
      threads.shutdownNow();
      try {
        if (!threads.awaitTermination(STOP_MILLIS, TimeUnit.MILLISECONDS)) {
          LOGGER.warn("a global table task did not stop within {} ms", STOP_MILLIS);
        }
      } catch (InterruptedException closing) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void exchange(
      TableDescriptor table, ReplicationRecord record, Member member, Tracked tracked, Slot slot)
      throws IOException {
    Message.Response response = coordination.exchange(table, record.global(), member, null);
    Message.Standing standing = response.standing();
    boolean isNews = standing != slot.standing;
    slot.standing = standing;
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
    slot.sent = record.global();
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
        .allMatch(slot -> slot != null && slot.standing == Message.Standing.ABSENT);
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
    Supervisor supervisor = runner.current();
    Tracked tracked = supervisor == null ? null : supervisor.tables.get(table.tableId());
    for (Member member : record.others()) {
      Slot slot = tracked == null ? null : tracked.exchanges.get(member.number());
      GlobalTable sent = slot == null ? null : slot.sent;
      boolean knows = sent != null && !record.global().isAfter(sent);
      if (!knows && (slot == null || slot.failure == null)) {
        return false;
      }
    }
    return true;
  }

  /** Interrupts the running work and waits briefly for it. */
  @Override
  public void close() {
    runner.close();
  }
}
