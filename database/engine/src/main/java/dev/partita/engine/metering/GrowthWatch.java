package dev.partita.engine.metering;

import dev.partita.base.Scheduler;
import dev.partita.engine.capacity.Capacities;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.PartitionCounters;
import dev.partita.engine.group.PartitionDescriptor;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.Throughput;

/**
 * Splits partitions that have become too large, and those of tables and indexes that have got more
 * throughput than their partitions can give. The latter only on the node that changes tables.
 *
 * <p>Source: AWS, "Partitions and data distribution in DynamoDB".
 */
public final class GrowthWatch {
  /** The size at which AWS splits a partition. */
  public static final long PARTITION_BYTES_MAX = 10L << 30;

  private static final long LOOK_MILLIS = 1_000;

  /** Partitions grow slowly, and there may be many. */
  private static final int LOOKS_BETWEEN_SIZES = 60;

  private final TableCatalog catalog;
  private final Groups groups;
  private final Capacities capacities;
  private final PartitionSplitter splitter;
  private final Scheduler scheduler;
  private final long partitionBytesMax;
  private long versionLookedAt = -1;
  private int looks;

  /**
   * Watches all tables.
   *
   * @param partitionBytesMax a partition with more items than this is split
   */
  public GrowthWatch(
      TableCatalog catalog,
      Groups groups,
      Capacities capacities,
      PartitionSplitter splitter,
      Scheduler scheduler,
      long partitionBytesMax) {
    this.catalog = catalog;
    this.groups = groups;
    this.capacities = capacities;
    this.splitter = splitter;
    this.scheduler = scheduler;
    this.partitionBytesMax = partitionBytesMax;
  }

  /** Begins to look, once a second. */
  public void start() {
    scheduler.schedule(this::look, LOOK_MILLIS);
  }

  private void look() {
    long version = catalog.version();
    if (catalog.isLed() && version != versionLookedAt) {
      // Each split changes the catalog, so that the next look finds what is still missing.
      versionLookedAt = version;
      catalog.tables().values().stream().filter(TableDescriptor::servesItems).forEach(this::grow);
    }
    if (looks++ % LOOKS_BETWEEN_SIZES == 0) {
      groups.all().stream().filter(ReplicationGroup::isLeading).forEach(this::splitLarge);
    }
    scheduler.schedule(this::look, LOOK_MILLIS);
  }

  private void grow(TableDescriptor table) {
    for (Throughput throughput : Throughput.allOf(table)) {
      GlobalIndex index = throughput.index();
      PartitionMap map = index == null ? table.partitionMap() : index.partitionMap();
      int needed =
          capacities
              .settings()
              .partitionsFor(
                  table.settings().billingMode(), throughput.readUnits(), throughput.writeUnits());
      if ((index == null || index.servesReads())
          && map.partitions().size() < Capacities.Settings.PARTITIONS_MAX
          && (map.partitions().size() < needed || !map.gives(throughput.warm()))) {
        splitWidest(map);
      }
    }
  }

  private void splitWidest(PartitionMap map) {
    int widest = map.widest();
    byte[] middle = map.middle(widest);
    if (middle != null) {
      splitter.split(map.tableId(), map.partitions().get(widest).partition(), middle);
    }
  }

  private void splitLarge(ReplicationGroup group) {
    for (PartitionDescriptor partition : group.partitions()) {
      PartitionCounters counters = group.counters(partition.id());
      if (counters != null && counters.itemBytes() > partitionBytesMax) {
        byte[] middle = group.middle(partition);
        if (middle != null) {
          splitter.split(partition.tableId(), partition.id(), middle);
        }
      }
    }
  }
}
