package dev.partita.server.heat.history;

import dev.partita.base.Clock;
import dev.partita.base.Scheduler;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.capacity.PartitionMeter;
import dev.partita.engine.metadata.TableCatalog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Records once a second what the partitions on this node have done. Thread-safe. */
public final class HeatRecorder {
  /** The memory for the history of a server. */
  public static final long BYTES_MAX = 4 << 20;

  /** The same for each account, of which a server may have many. */
  public static final long ACCOUNT_BYTES_MAX = 256 << 10;

  private static final long SECOND_MILLIS = 1_000;

  /** Naming keys means sorting samples, so it is done only for the busiest partitions. */
  private static final int PARTITIONS_WITH_KEYS_MAX = 8;

  /** A longer gap between two looks is a step of the clock, or a machine that slept. */
  private static final long GAP_SECONDS_MAX = 10;

  /** How often idle partitions are checked for having been removed. */
  private static final int LOOKS_PER_FULL_CHECK = 60;

  private final TableCatalog catalog;
  private final Capacities capacities;
  private final Clock clock;
  private final Scheduler scheduler;
  private final HeatHistory history;
  private final IdentityHashMap<PartitionMeter, WatchedPartition> watched = new IdentityHashMap<>();
  private List<PartitionMeter> lastRecent = List.of();
  private long looks;
  private long lookedSecond;
  private long lookedNanos;

  private record Busy(WatchedPartition partition, PartitionLoad load) {}

  /**
   * Creates a recorder with an empty history.
   *
   * @param clock the real time, which test controls do not shift
   */
  public HeatRecorder(
      TableCatalog catalog,
      Capacities capacities,
      Clock clock,
      Scheduler scheduler,
      long bytesMax) {
    this.catalog = catalog;
    this.capacities = capacities;
    this.clock = clock;
    this.scheduler = scheduler;
    this.history = new HeatHistory(bytesMax);
    this.lookedSecond = clock.wallMillis() / SECOND_MILLIS;
    this.lookedNanos = capacities.nanos();
  }

  /** Records at the start of each second from now on. */
  public void start() {
    scheduler.schedule(
        () -> {
          start();
          catchUp();
        },
        SECOND_MILLIS - clock.wallMillis() % SECOND_MILLIS);
  }

  /** The window of the last {@code seconds}, which ends with the current second. */
  public HeatWindow window(int seconds, int partitions) {
    return HeatWindow.before(clock.wallMillis() / SECOND_MILLIS + 1, seconds, partitions);
  }

  /** The loads of these tables and global indexes, up to the last second that has ended. */
  public synchronized WindowLoads read(HeatWindow window, Set<Integer> resources) {
    catchUp();
    return history.read(window, resources);
  }

  private synchronized void catchUp() {
    long now = clock.wallMillis() / SECOND_MILLIS;
    if (now == lookedSecond) {
      return;
    }
    long sinceNanos = lookedNanos;
    lookedNanos = capacities.nanos();
    List<Busy> busy = takeLoads();
    List<PartitionLoad> loads = new ArrayList<>();
    for (Busy each : busy) {
      loads.add(
          loads.size() < PARTITIONS_WITH_KEYS_MAX
              ? each.partition.withKeys(each.load, catalog, sinceNanos)
              : each.load);
    }
    history.add(Math.clamp(lookedSecond, now - GAP_SECONDS_MAX, now - 1), now, loads);
    lookedSecond = now;
  }

  /** The partitions that had load, the busiest first. */
  private List<Busy> takeLoads() {
    Set<PartitionMeter> meters = new HashSet<>(lastRecent);
    lastRecent = List.copyOf(capacities.recent().meters());
    meters.addAll(lastRecent);
    List<Busy> busy = new ArrayList<>();
    for (PartitionMeter meter : meters) {
      WatchedPartition partition =
          watched.computeIfAbsent(meter, _ -> new WatchedPartition(meter.id(), meter));
      PartitionLoad load = partition.takeLoad(catalog);
      if (load != null) {
        busy.add(new Busy(partition, load));
      }
    }
    // Only now, so that the last second of a partition that was split is not lost.
    Collection<PartitionMeter> checked =
        ++looks % LOOKS_PER_FULL_CHECK == 0 ? List.copyOf(watched.keySet()) : meters;
    checked.stream().filter(this::isGone).forEach(watched::remove);
    lastRecent = lastRecent.stream().filter(meter -> !isGone(meter)).toList();
    if (busy.size() > 1) {
      busy.sort(
          Comparator.comparingDouble((Busy each) -> each.load.refusedSum())
              .thenComparingDouble(each -> each.load.units())
              .reversed());
    }
    return busy;
  }

  private boolean isGone(PartitionMeter meter) {
    return !meter.equals(capacities.find(meter.id()));
  }
}
