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
import dev.partita.engine.task.Ownership;
import dev.partita.engine.task.Task;
import dev.partita.engine.task.TaskContext;
import dev.partita.engine.task.TaskGroup;
import dev.partita.engine.task.TaskRunner;
import dev.partita.engine.task.TaskSettings;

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
  private static final long SIZES_MILLIS = 60_000;

  private final TableCatalog catalog;
  private final Groups groups;
  private final Capacities capacities;
  private final PartitionSplitter splitter;
  private final Scheduler scheduler;
  private final long partitionBytesMax;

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
    new TaskRunner<>(
            TaskSettings.of("splits for throughput", scheduler),
            catalog.taskOwner(),
            (_, context) -> new ThroughputSplits(context))
        .start();
    TaskGroup local = new TaskGroup(TaskSettings.of("splits", scheduler), Ownership.LOCAL);
    scheduler.schedule(() -> local.ensure("for size", _ -> this::splitLarge), LOOK_MILLIS);
  }

  /** The part that runs on the metadata leader. */
  private final class ThroughputSplits implements Task {
    private final TaskContext context;
    private long versionLookedAt = -1;

    ThroughputSplits(TaskContext context) {
      this.context = context;
    }

    @Override
    public long step() {
      long version = catalog.version();
      if (version != versionLookedAt) {
        for (TableDescriptor table : catalog.tables().values()) {
          if (table.servesItems() && !context.isOver()) {
            grow(table);
          }
        }
        // Each split changes the catalog, so that the next look finds what is still missing.
        versionLookedAt = version;
      }
      return LOOK_MILLIS;
    }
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

  private long splitLarge() {
    groups.all().stream().filter(ReplicationGroup::isLeading).forEach(this::splitLarge);
    return SIZES_MILLIS;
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
