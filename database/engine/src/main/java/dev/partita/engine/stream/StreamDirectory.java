package dev.partita.engine.stream;

import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.StreamShard;
import dev.partita.engine.group.Group;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.PartitionFigures;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.DeletedTable;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.StreamDescriptor;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Finds streams by their ARNs, and the groups that hold their shards. */
final class StreamDirectory {
  private final TableCatalog catalog;
  private final Groups groups;

  /** Over all data groups. */
  StreamDirectory(TableCatalog catalog, Groups groups) {
    this.catalog = catalog;
    this.groups = groups;
  }

  /** A stream and its table, as they are at one moment. */
  record Found(TableDescriptor table, StreamDescriptor stream) {}

  TableCatalog catalog() {
    return catalog;
  }

  /** The stream that an ARN names; null if there is none. Rejects what is no ARN of a stream. */
  @Nullable Found find(String arn) {
    StreamArn parsed = StreamArn.parse(arn);
    if (parsed == null || !parsed.isOfDynamoDb()) {
      throw StreamErrors.invalidStreamArn();
    }
    Found live = find(catalog.find(parsed.tableName()), parsed.label());
    if (live != null) {
      return live;
    }
    for (DeletedTable deleted : catalog.deletedTables().named(parsed.tableName())) {
      Found found = find(deleted.table(), parsed.label());
      if (found != null) {
        return found;
      }
    }
    return null;
  }

  private static @Nullable Found find(@Nullable TableDescriptor table, String label) {
    if (table != null) {
      for (StreamDescriptor stream : table.derived().streams()) {
        if (stream.label().equals(label)) {
          return new Found(table, stream);
        }
      }
    }
    return null;
  }

  /** Where a partition of a table lies, retired or not; null if it is not the table's. */
  static @Nullable PartitionPlacement find(TableDescriptor table, PartitionId partition) {
    for (PartitionPlacement placement : table.partitionMap().withShards()) {
      if (placement.partition().equals(partition)) {
        return placement;
      }
    }
    return null;
  }

  Group group(ReplicationGroupId id) {
    return groups.find(id);
  }

  /** What the leaders know of partitions; those that are not there are left out. */
  CompletableFuture<Map<PartitionId, PartitionFigures>> figures(
      List<PartitionPlacement> partitions) {
    return groups.figures(PartitionPlacement.byGroup(partitions), /* consistent= */ true);
  }

  /** The shard of a stream with this number; null if there is none (any more). */
  static @Nullable StreamShard shard(ChangeLogState log, long streamId, int number) {
    for (StreamShard shard : log.shards()) {
      if (shard.streamId() == streamId && shard.number() == number) {
        return shard;
      }
    }
    return null;
  }
}
