package dev.partita.global.replication;

import dev.partita.base.Scheduler;
import dev.partita.base.retry.Backoff;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import dev.partita.engine.task.TaskRunner;
import dev.partita.engine.task.TaskSettings;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/**
 * The senders of a region: on the metadata leader one for each replicated table and other member,
 * elsewhere none. Thread-safe.
 */
final class Senders implements AutoCloseable {
  private static final long RECONCILE_MILLIS = 100;
  private static final long STOP_MILLIS = 2_000;

  private record Key(int tableId, String globalId, int member) {}

  private record Running(Sender sender, Thread thread) {}

  private final ReplicationHost host;
  private final Reports reports;
  private final TaskRunner<Supervisor> runner;

  /** Outlive a leadership, because a sender that is slow to stop still holds its share. */
  private final Map<String, Semaphore> budgets = new ConcurrentHashMap<>();

  /** The steps on {@code scheduler} block while a sender stops. */
  Senders(ReplicationHost host, Scheduler scheduler) {
    this.host = host;
    this.reports = new Reports(host, this);
    this.runner =
        new TaskRunner<>(
            TaskSettings.of("replication", scheduler)
                .withBackoff(new Backoff(RECONCILE_MILLIS, RECONCILE_MILLIS)),
            host.catalog().taskOwner(),
            (_, context) -> new Supervisor(context));
  }

  /** Fetches the progress of these senders, or of the metadata leader's. */
  Reports reports() {
    return reports;
  }

  /** Starts to send whenever this node is the metadata leader. */
  void start() {
    host.catalog()
        .listen(table -> {
          if (table.replication() != null) {
            runner.wake();
          }
        });
    runner.start();
  }

  /** Starts and stops the senders of one leadership to match the catalog. */
  private final class Supervisor implements Task {
    final Map<Key, Running> running = new ConcurrentHashMap<>();
    private final TaskContext context;

    Supervisor(TaskContext context) {
      this.context = context;
    }

    @Override
    public long step() {
      running.values().removeIf(each -> !each.thread.isAlive());
      Set<Key> wanted = new HashSet<>();
      for (TableDescriptor table : host.catalog().tables().values()) {
        Roster roster = Roster.of(table);
        if (roster != null) {
          for (Roster.Member member : roster.others()) {
            Key key = new Key(table.tableId(), roster.globalId(), member.number());
            wanted.add(key);
            if (!running.containsKey(key) && !context.isOver()) {
              running.put(key, startSender(table, roster, member));
            }
          }
        }
      }
      stopAllBut(wanted);
      return RECONCILE_MILLIS;
    }

    @Override
    public void end() {
      stopAllBut(Set.of());
    }

    private void stopAllBut(Set<Key> wanted) {
      List<Key> unwanted = running.keySet().stream().filter(key -> !wanted.contains(key)).toList();
      List<Thread> threads =
          unwanted.stream().map(key -> Objects.requireNonNull(running.remove(key)).thread).toList();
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

  private Running startSender(TableDescriptor table, Roster roster, Roster.Member member) {
    Semaphore budget =
        budgets.computeIfAbsent(
            member.region(), _ -> new Semaphore(SendWindow.REGION_BYTES_MAX, /* fair= */ true));
    Sender sender = new Sender(host, reports, budget, table, roster.globalId(), member);
    String name = "replicate-" + table.tableId() + "-" + member.region();
    return new Running(sender, Thread.ofPlatform().daemon().name(name).start(sender));
  }

  private Map<Key, Running> running() {
    Supervisor supervisor = runner.current();
    return supervisor == null ? Map.of() : supervisor.running;
  }

  /** Stops all senders; if a step is running, it does so when it returns. */
  @Override
  public void close() {
    runner.close();
  }

  /**
   * This region's report on a table.
   *
   * @param isUrgent whether the caller waits for the delivered times to advance
   */
  Progress progress(TableDescriptor table, Roster roster, boolean isUrgent) {
    Map<Key, Running> running = running();
    Map<Integer, Progress.Link> links = new HashMap<>();
    for (Roster.Member member : roster.others()) {
      Running present = running.get(new Key(table.tableId(), roster.globalId(), member.number()));
      SenderState state = SenderState.find(table, roster.globalId(), member.number());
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
    return running().values().stream()
        .map(each -> each.sender.status())
        .sorted(Comparator.comparing(ReplicaStatus::table).thenComparing(ReplicaStatus::region))
        .toList();
  }
}
