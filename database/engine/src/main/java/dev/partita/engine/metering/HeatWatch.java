package dev.partita.engine.metering;

import dev.partita.base.Scheduler;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.capacity.PartitionMeter;
import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.capacity.Throttle.Limit;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.BillingMode;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Splits partitions that are near their limit for a while, and those of on-demand tables that could
 * not take twice their load. Where limits are only observed, the meters assume the split instead.
 * AWS does not publish its thresholds.
 */
public final class HeatWatch {
  private static final long LOOK_MILLIS = 1_000;
  private static final double HOT_SHARE = 0.8;
  private static final int HOT_SECONDS_MIN = 10;

  /** An on-demand table takes twice its previous peak. Source: AWS, "On-demand capacity mode". */
  private static final double PEAK_SHARE = 0.5;

  /** Where no split helps now, it may later. */
  private static final int PAUSE_SECONDS = 20;

  /** Each takes two meters for as long as its partition is here. */
  private static final int ASSUMED_SPLITS_MAX = 2_048;

  private static final double NANOS_PER_SECOND = 1e9;

  private final TableCatalog catalog;
  private final Capacities capacities;
  private final PartitionSplitter splitter;
  private final Scheduler scheduler;

  /** Used by the looks only, as the field below. */
  private final Map<PartitionMeter, Seen> seen = new WeakHashMap<>();

  private long lookedNanos;

  /** What a partition had used when it was looked at last. */
  private static final class Seen {
    double reads;
    double writes;
    long refusals;

    /** For how long it is hot; below zero for how long nothing is done. */
    int hotSeconds;

    /** The looks since the load was last below the peak share on average, and the load above it. */
    int peakLooks;

    double peakExcess;

    /** Adds a look, and returns whether the load was above the peak share for long enough. */
    boolean endsPeak(double excess) {
      peakExcess += excess;
      boolean isAbove = peakExcess > 0;
      if (isAbove && ++peakLooks < HOT_SECONDS_MIN) {
        return false;
      }
      peakLooks = 0;
      peakExcess = 0;
      return isAbove;
    }
  }

  /** Watches the partitions that are used on this node. */
  public HeatWatch(
      TableCatalog catalog,
      Capacities capacities,
      PartitionSplitter splitter,
      Scheduler scheduler) {
    this.catalog = catalog;
    this.capacities = capacities;
    this.splitter = splitter;
    this.scheduler = scheduler;
  }

  /** Begins to look, once a second. */
  public void start() {
    lookedNanos = capacities.nanos();
    scheduler.schedule(this::look, LOOK_MILLIS);
  }

  private void look() {
    long now = capacities.nanos();
    double seconds = (now - lookedNanos) / NANOS_PER_SECOND;
    lookedNanos = now;
    for (PartitionMeter meter : capacities.recent().meters()) {
      if (meter.equals(capacities.find(meter.id()))) {
        meter
            .parts()
            .forEach(part ->
                look(meter.id(), part, seen.computeIfAbsent(part, _ -> new Seen()), seconds));
      }
    }
    capacities.recent().tick();
    capacities.samples().expire();
    scheduler.schedule(this::look, LOOK_MILLIS);
  }

  private void look(long id, PartitionMeter meter, Seen last, double seconds) {
    // In seconds at the partition's limit.
    double reads = meter.used(Access.READ) / capacities.settings().partitionReadUnits();
    double writes = meter.used(Access.WRITE) / capacities.settings().partitionWriteUnits();
    long refusals =
        meter.refusals(Access.READ, Limit.KEY_RANGE)
            + meter.refusals(Access.WRITE, Limit.KEY_RANGE);
    double load = Math.max(reads - last.reads, writes - last.writes);
    boolean isHot = refusals > last.refusals || load > HOT_SHARE * seconds;
    last.reads = reads;
    last.writes = writes;
    last.refusals = refusals;
    last.hotSeconds = last.hotSeconds < 0 || isHot ? last.hotSeconds + 1 : 0;
    boolean lacksHeadroom = last.endsPeak(load - PEAK_SHARE * seconds) && isOnDemand(meter);
    if (last.hotSeconds >= HOT_SECONDS_MIN) {
      last.hotSeconds = -PAUSE_SECONDS;
      split(id, meter);
    } else if (lacksHeadroom) {
      split(id, meter);
    }
  }

  private boolean isOnDemand(PartitionMeter meter) {
    TableDescriptor table = catalog.owner(meter.tableId());
    return table != null && table.settings().billingMode() == BillingMode.PAY_PER_REQUEST;
  }

  private void split(long id, PartitionMeter meter) {
    TableDescriptor table = catalog.owner(meter.tableId());
    boolean keepsCollections =
        table != null
            && table.tableId() == meter.tableId()
            && table.indexes().stream().anyMatch(LocalIndex.class::isInstance);
    byte[] cut = table == null ? null : meter.cut(keepsCollections);
    if (cut != null && meter.isEnforced()) {
      splitter.split(meter.tableId(), new PartitionId(id), cut);
    } else if (cut != null && assumedSplits() < ASSUMED_SPLITS_MAX) {
      meter.assumeSplit(cut);
    }
  }

  private long assumedSplits() {
    return capacities.partitions().values().stream()
        .mapToLong(meter -> meter.parts().count() - 1)
        .sum();
  }
}
