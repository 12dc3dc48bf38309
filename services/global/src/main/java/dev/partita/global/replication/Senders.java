package dev.partita.global.replication;

import dev.partita.base.Scheduler;
import dev.partita.base.retry.Backoff;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.owner.TableOwners;
import dev.partita.engine.owner.TableOwnership;
import dev.partita.engine.task.Ownership;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskGroup;
import dev.partita.engine.task.TaskSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BiPredicate;

/** The senders on a node: one for each replicated table that it owns and each other member. */
final class Senders implements AutoCloseable {
  private static final long RECONCILE_MILLIS = 100;
  private static final long STOP_MILLIS = 2_000;
  private static final String SUPERVISOR = "senders";

  private record Key(int tableId, String globalId, int member) {}

  private record Running(Sender sender, Thread thread, TableOwnership ownership) {}

  private final ReplicationHost host;
  private final TableOwners owners;
  private final Reports reports;
  private final TaskGroup tasks;
  private final Map<Key, Running> running = new ConcurrentHashMap<>();
  private final Map<String, Semaphore> budgets = new ConcurrentHashMap<>();

  /** For a single server. */
  Senders(ReplicationHost host, Scheduler scheduler) {
    this(host, scheduler, host.leaderOwnsAll());
  }

  /** The steps on {@code scheduler} block while a sender stops. */
  Senders(ReplicationHost host, Scheduler scheduler, TableOwners owners) {
    this.host = host;
    this.owners = owners;
    this.reports = new Reports(host, new OwnerReports(host, owners, this));
    this.tasks =
        new TaskGroup(
            TaskSettings.of("replication", scheduler)
                .withBackoff(new Backoff(RECONCILE_MILLIS, RECONCILE_MILLIS)),
            Ownership.LOCAL);
  }

  /** Fetches the progress of the senders of this region, or of another. */
  Reports reports() {
    return reports;
  }

  /** Starts to send for the tables that this node owns. */
  void start() {
    host.catalog()
        .listen(table -> {
          if (table.replication() != null) {
            tasks.wake(SUPERVISOR);
          }
        });
    tasks.ensure(SUPERVISOR, _ -> new Supervisor());
  }

  /** Starts and stops senders to match the catalog and the ownerships. */
  private final class Supervisor implements Task {
    @Override
    public long step() {
      Set<Key> wanted = new HashSet<>();
      stopIf((_, each) -> each.ownership.isOver() || !each.thread.isAlive());
      for (TableDescriptor table : host.catalog().tables().values()) {
        TableOwnership ownership = table.replication() == null ? null : owners.find(table.name());
        Roster roster = ownership == null ? null : Roster.of(table);
        if (ownership != null && roster != null) {
          for (Roster.Member member : roster.others()) {
            Key key = new Key(table.tableId(), roster.globalId(), member.number());
            wanted.add(key);
            running.computeIfAbsent(key, _ -> startSender(ownership, table, roster, member));
          }
        }
      }
      stopIf((key, _) -> !wanted.contains(key));
      return RECONCILE_MILLIS;
    }

    @Override
    public void end() {
      stopIf((_, _) -> true);
    }

    private void stopIf(BiPredicate<Key, Running> isUnwanted) {
      List<Thread> threads = new ArrayList<>();
      running.forEach((key, each) -> {
        if (isUnwanted.test(key, each)) {
          running.remove(key);
          threads.add(each.thread);
        }
      });
      threads.forEach(Thread::interrupt);
      try {
        for (Thread thread : threads) {
          thread.join(STOP_MILLIS);
        }
      } catch (InterruptedException closing) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private Running startSender(
      TableOwnership ownership, TableDescriptor table, Roster roster, Roster.Member member) {
    Semaphore budget =
        budgets.computeIfAbsent(
            member.region(), _ -> new Semaphore(SendWindow.REGION_BYTES_MAX, /* fair= */ true));
    Sender sender = new Sender(host, ownership, reports, budget, table, roster.globalId(), member);
    String name = "replicate-" + table.tableId() + "-" + member.region();
    return new Running(sender, Thread.ofPlatform().daemon().name(name).start(sender), ownership);
  }

  /** Stops all senders; if a step is running, it does so when it returns. */
  @Override
  public void close() {
    tasks.close();
  }

  /**
   * The report on a table, as far as this node sends it.
   *
   * @param isUrgent whether the caller waits for the delivered times to advance
   */
  Progress progress(TableDescriptor table, Roster roster, boolean isUrgent) {
    Map<Integer, Progress.Link> links = new HashMap<>();
    for (Roster.Member member : roster.others()) {
      Running present = running.get(new Key(table.tableId(), roster.globalId(), member.number()));
      SenderState state = SenderState.find(table, roster.globalId(), member.number());
      if (present != null && present.ownership.isOver()) {
        present = null;
      }
      if (present != null && isUrgent) {
        present.sender.hurry();
      }
      links.put(
          member.number(),
          new Progress.Link(
              state == null ? 0 : state.since(),
              present == null ? 0 : present.sender.delivered(roster)));
    }
    return new Progress(roster.departures(), links);
  }

  /** Sorted by table and region. */
  List<ReplicaStatus> statuses() {
    return running.values().stream()
        .filter(each -> !each.ownership.isOver())
        .map(each -> each.sender.status())
        .sorted(ReplicaStatus.ORDER)
        .toList();
  }
}
