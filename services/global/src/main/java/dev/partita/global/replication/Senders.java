package dev.partita.global.replication;

import dev.partita.engine.metadata.TableDescriptor;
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
 * elsewhere none. One thread reconciles; any thread may read.
 */
final class Senders {
  private static final long STOP_MILLIS = 2_000;

  private record Key(int tableId, String globalId, int member) {}

  private record Running(Sender sender, Thread thread) {}

  private final ReplicationHost host;
  private final Map<Key, Running> running = new ConcurrentHashMap<>();
  private final Map<String, Semaphore> budgets = new HashMap<>();
  private long leadership = -1;

  Senders(ReplicationHost host) {
    this.host = host;
  }

  /** Starts and stops senders to match the catalog. */
  void reconcile(Reports reports) throws InterruptedException {
    long present = host.catalog().isLed() ? host.catalog().leaderships() : -1;
    if (present != leadership) {
      stopAllBut(Set.of());
      leadership = present;
    }
    if (present == -1) {
      return;
    }
    running.values().removeIf(each -> !each.thread.isAlive());
    Set<Key> wanted = new HashSet<>();
    for (TableDescriptor table : host.catalog().tables().values()) {
      Roster roster = Roster.of(table);
      if (roster != null) {
        for (Roster.Member member : roster.others()) {
          Key key = new Key(table.tableId(), roster.globalId(), member.number());
          wanted.add(key);
          if (!running.containsKey(key)) {
            running.put(key, start(reports, table, roster, member));
          }
        }
      }
    }
    stopAllBut(wanted);
  }

  private Running start(
      Reports reports, TableDescriptor table, Roster roster, Roster.Member member) {
    Semaphore budget =
        budgets.computeIfAbsent(
            member.region(), _ -> new Semaphore(SendWindow.REGION_BYTES_MAX, /* fair= */ true));
    Sender sender = new Sender(host, reports, budget, table, roster.globalId(), member);
    String name = "replicate-" + table.tableId() + "-" + member.region();
    return new Running(sender, Thread.ofPlatform().daemon().name(name).start(sender));
  }

  private void stopAllBut(Set<Key> wanted) throws InterruptedException {
    List<Key> unwanted = running.keySet().stream().filter(key -> !wanted.contains(key)).toList();
    List<Thread> threads =
        unwanted.stream().map(key -> Objects.requireNonNull(running.remove(key)).thread).toList();
    threads.forEach(Thread::interrupt);
    for (Thread thread : threads) {
      thread.join(STOP_MILLIS);
    }
  }

  /** Stops all senders. Call it after the last {@link #reconcile}. */
  void stop() throws InterruptedException {
    stopAllBut(Set.of());
  }

  /**
   * This region's report on a table.
   *
   * @param isUrgent whether the caller waits for the delivered times to advance
   */
  Progress progress(TableDescriptor table, Roster roster, boolean isUrgent) {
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
    return running.values().stream()
        .map(each -> each.sender.status())
        .sorted(Comparator.comparing(ReplicaStatus::table).thenComparing(ReplicaStatus::region))
        .toList();
  }
}
