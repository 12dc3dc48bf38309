package dev.partita.engine.testcontrol;

import dev.partita.base.Clock;
import dev.partita.base.Scheduler;
import dev.partita.engine.globalindex.PropagationDelay;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.router.StaleReads;
import dev.partita.storage.StoreClosedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Eventually consistent reads that are stale: by a set lag, held at one moment, or now and then as
 * on AWS. While it is on, a ring of snapshots is kept of each group; the newest that is old enough
 * answers. Right after it is turned on no snapshot is that old, and reads see the state at that
 * moment.
 */
public final class PastStates implements StaleReads {
  /** The longest lag: snapshots keep the store from dropping what they see. */
  public static final Duration LAG_MAX = Duration.ofMinutes(10);

  private static final int SNAPSHOTS_PER_LAG = 16;
  private static final long INTERVAL_MILLIS_MIN = 10;
  private static final long RENEW_MILLIS = 1_000;

  private final Clock clock;
  private final AwsChance chance;
  private final Scheduler scheduler;
  private volatile @Nullable Setting setting;

  /** What stale reads see while nothing else is set, if tables behave as on AWS. */
  private volatile @Nullable Setting laggingReplica;

  PastStates(AwsChance chance, Clock clock, Scheduler scheduler) {
    this.chance = chance;
    this.clock = clock;
    this.scheduler = scheduler;
  }

  /** What is set, and the snapshots that belong to it. */
  private static final class Setting {
    /** Null holds reads at the moment at which it was set. */
    final @Nullable Duration lag;

    final Map<ReplicationGroup, SnapshotRing> rings = new ConcurrentHashMap<>();

    volatile boolean isClosed;

    private final Groups groups;

    Setting(@Nullable Duration lag, Groups groups) {
      this.lag = lag;
      this.groups = groups;
    }

    /** Runs {@code step} for the ring of each replica; they come and go. */
    synchronized void forEachRing(long nowNanos, Consumer<SnapshotRing> step) {
      List<ReplicationGroup> replicas = isClosed ? List.of() : groups.all();
      for (ReplicationGroup gone : List.copyOf(rings.keySet())) {
        if (!replicas.contains(gone)) {
          Objects.requireNonNull(rings.remove(gone)).close();
        }
      }
      for (ReplicationGroup replica : replicas) {
        try {
          SnapshotRing ring = rings.get(replica);
          if (ring == null) {
            ring = new SnapshotRing(replica, lag == null ? 0 : lag.toNanos());
            ring.add(nowNanos);
            rings.put(replica, ring);
          } else {
            step.accept(ring);
          }
        } catch (StoreClosedException removed) {
          // The next call drops its ring.
        }
      }
    }

    synchronized void close() {
      isClosed = true;
      rings.values().forEach(SnapshotRing::close);
    }
  }

  /** Lets reads lag. */
  public synchronized void lag(Duration lag, Groups groups) {
    off();
    setting = lagging(lag, groups);
  }

  /** Keeps a replica that lags if any table has one. */
  synchronized void followHabits(Groups groups) {
    Setting present = laggingReplica;
    boolean isWanted = chance.habits().has(AwsHabits.Habit.READS);
    if (isWanted && present == null) {
      laggingReplica = lagging(AwsChance.READ_LAG, groups);
    } else if (!isWanted && present != null) {
      laggingReplica = null;
      present.close();
    }
  }

  private Setting lagging(Duration lag, Groups groups) {
    Setting next = begin(lag, groups);
    long interval = Math.max(INTERVAL_MILLIS_MIN, lag.toMillis() / SNAPSHOTS_PER_LAG);
    scheduler.schedule(() -> takeSnapshots(next, interval), interval);
    return next;
  }

  /** Holds reads at the present state until {@link #off}. */
  public synchronized void hold(Groups groups) {
    off();
    Setting next = begin(null, groups);
    setting = next;
    scheduler.schedule(() -> renewSnapshots(next), RENEW_MILLIS);
  }

  private void renewSnapshots(Setting of) {
    if (of.isClosed) {
      return;
    }
    long now = clock.monotonicNanos();
    of.forEachRing(now, ring -> ring.renew(now));
    scheduler.schedule(() -> renewSnapshots(of), RENEW_MILLIS);
  }

  private Setting begin(@Nullable Duration lag, Groups groups) {
    Setting next = new Setting(lag, groups);
    next.forEachRing(clock.monotonicNanos(), _ -> {});
    return next;
  }

  private void takeSnapshots(Setting of, long intervalMillis) {
    if (of.isClosed) {
      return;
    }
    long now = clock.monotonicNanos();
    of.forEachRing(now, ring -> ring.add(now));
    scheduler.schedule(() -> takeSnapshots(of, intervalMillis), intervalMillis);
  }

  /** Lets reads see the present. */
  public synchronized void off() {
    Setting present = setting;
    setting = null;
    if (present != null) {
      present.close();
    }
  }

  /** Releases all snapshots. */
  synchronized void close() {
    off();
    Setting replica = laggingReplica;
    laggingReplica = null;
    if (replica != null) {
      replica.close();
    }
  }

  @Override
  public boolean arePossible(String tableName) {
    return setting != null || chance.habits().has(AwsHabits.Habit.READS, tableName);
  }

  @Override
  public @Nullable PastState state(ReplicationGroup group, String tableName) {
    Setting present = setting;
    if (present == null && chance.drawsStaleRead(tableName)) {
      present = laggingReplica;
    }
    SnapshotRing ring = present == null ? null : present.rings.get(group);
    return ring == null ? null : ring.state(clock.monotonicNanos());
  }

  /** The lag that is set; 0 for none, {@link PropagationDelay#HELD} if reads are held. */
  public long lagMillis() {
    Setting present = setting;
    if (present == null) {
      return 0;
    }
    Duration lag = present.lag;
    return lag == null ? PropagationDelay.HELD : lag.toMillis();
  }
}
