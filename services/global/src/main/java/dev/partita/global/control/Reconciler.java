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
import dev.partita.global.control.RegionQueue.Slot;
import dev.partita.global.replication.ReplicationProgress;
import dev.partita.model.api.ApiException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * On the metadata leader, drives each replicated table toward its desired state and keeps the other
 * members informed. A member that cannot be reached delays no other. It looks at a table only when
 * that has changed or has work in a {@link RegionQueue}.
 */
final class Reconciler implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(Reconciler.class);

  private static final long BUSY_MILLIS = 20;
  private static final long IDLE_MILLIS = RegionQueue.TURN_MILLIS;
  private static final long SPREAD_MILLIS = 1_000;
  private static final long STOP_MILLIS = 5_000;

  private final ControlHost host;
  private final LocalReplicas local;
  private final Coordination coordination;
  private final ReplicationProgress progress;
  private final TaskRunner<Supervisor> runner;

  /** What is known of one replicated table. */
  private final class Tracked {
    final Transitions transitions = new Transitions(host, local, coordination, progress);
    final Slot steps;
    final Map<Integer, Slot> exchanges = new ConcurrentHashMap<>();

    Tracked(Slot steps) {
      this.steps = steps;
    }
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
          Supervisor supervisor = runner.current();
          if (supervisor != null
              && (table.replication() != null || supervisor.tables.containsKey(table.tableId()))) {
            supervisor.changed.add(table.tableId());
            runner.wake();
          }
        });
    runner.start();
  }

  /** What one leadership knows and runs. Its steps only start work, which blocks elsewhere. */
  private final class Supervisor implements Task {
    final Map<Integer, Tracked> tables = new ConcurrentHashMap<>();
    final Set<Integer> changed = ConcurrentHashMap.newKeySet();
    private final Map<String, RegionQueue> queues = new HashMap<>();
    private final Queue<Slot> ended = new ConcurrentLinkedQueue<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final TaskContext context;
    private boolean hasSeenAll;

    Supervisor(TaskContext context) {
      this.context = context;
    }

    @Override
    public long step() {
      long now = TimeUnit.NANOSECONDS.toMillis(host.clock().monotonicNanos());
      if (!hasSeenAll) {
        host.catalog().tables().values().forEach(table -> changed.add(table.tableId()));
      }
      // If this step fails, the next one looks at all tables.
      hasSeenAll = false;
      for (Slot slot = ended.poll(); slot != null; slot = ended.poll()) {
        slot.queue.ended(slot, now);
        changed.add(slot.tableId);
      }
      for (int tableId : List.copyOf(changed)) {
        changed.remove(tableId);
        reconcile(tableId);
      }
      boolean isBusy = false;
      for (RegionQueue queue : queues.values()) {
        queue.start(now).forEach(this::start);
        isBusy |= queue.isBusy();
      }
      hasSeenAll = true;
      return isBusy ? BUSY_MILLIS : IDLE_MILLIS;
    }

    /** Queues what a table has left to do. */
    private void reconcile(int tableId) {
      TableDescriptor table = host.catalog().find(tableId);
      ReplicationRecord record = table == null ? null : table.replication();
      if (table == null || record == null) {
        Tracked gone = tables.remove(tableId);
        if (gone != null) {
          gone.steps.queue.remove(gone.steps);
          gone.exchanges.values().forEach(slot -> slot.queue.remove(slot));
        }
        return;
      }
      Tracked tracked =
          tables.computeIfAbsent(
              tableId, _ -> new Tracked(new Slot(tableId, queue(host.region()), null)));
      if (tracked.transitions.isDue(table, record)) {
        tracked.steps.queue.add(tracked.steps);
      }
      tracked.exchanges.forEach((number, slot) -> {
        if (record.global().member(number) == null) {
          tracked.exchanges.remove(number);
          slot.queue.remove(slot);
        }
      });
      for (Member member : record.others()) {
        Slot slot =
            tracked.exchanges.computeIfAbsent(
                member.number(), number -> new Slot(tableId, queue(member.region()), number));
        if (record.global().equals(slot.sent)) {
          slot.queue.rest(slot, record.global().isAtRest());
        } else {
          slot.queue.add(slot);
        }
      }
    }

    private RegionQueue queue(String region) {
      return queues.computeIfAbsent(region, _ -> new RegionQueue());
    }

    /** Works on the table as it is now, which may have changed while the slot was queued. */
    private void run(TableDescriptor table, Tracked tracked, Slot slot) throws IOException {
      ReplicationRecord record = table.replication();
      Integer number = slot.member;
      if (record != null && number == null) {
        tracked.transitions.step(table, record);
      } else if (record != null && number != null) {
        Member member = record.global().member(number);
        if (member != null) {
          exchange(table, record, member, tracked, slot);
        }
      }
    }

    private void start(Slot slot) {
      TableDescriptor table = host.catalog().find(slot.tableId);
      Tracked tracked = tables.get(slot.tableId);
      if (context.isOver() || table == null || tracked == null) {
        ended.add(slot);
        return;
      }
      threads.execute(() -> {
        try {
          run(table, tracked, slot);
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
          ended.add(slot);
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
    GlobalTable theirs = response.known();
    slot.hasNews =
        record.global().isAtRest()
            && (isNews || (theirs != null && theirs.departures() > record.global().departures()));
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
