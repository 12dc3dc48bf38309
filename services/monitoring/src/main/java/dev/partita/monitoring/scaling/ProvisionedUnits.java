package dev.partita.monitoring.scaling;

import dev.partita.engine.capacity.Throttle.Access;
import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.TableStatus;
import dev.partita.monitoring.wire.TreeCodec;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The provisioned units of a resource.
 *
 * @param read units a second
 * @param write units a second
 */
public record ProvisionedUnits(long read, long write) {

  /** Changes tables as a client does. */
  @FunctionalInterface
  public interface TableUpdater {
    /** Sends the body of an UpdateTable request. Returns null, or why it is refused. Waits. */
    @Nullable String update(byte[] body);
  }

  /** Those of a resource that can be changed now; null if it is gone, on demand or changing. */
  static @Nullable ProvisionedUnits of(TableCatalog catalog, ScalableResource resource) {
    TableDescriptor table = catalog.find(resource.table());
    if (table == null
        || table.status() != TableStatus.ACTIVE
        || table.settings().billingMode() != BillingMode.PROVISIONED) {
      return null;
    }
    String name = resource.index();
    if (name == null) {
      return new ProvisionedUnits(
          table.settings().readCapacityUnits(), table.settings().writeCapacityUnits());
    }
    return table.index(name) instanceof GlobalIndex index && index.status() == IndexStatus.ACTIVE
        ? new ProvisionedUnits(index.readCapacityUnits(), index.writeCapacityUnits())
        : null;
  }

  long of(Access access) {
    return access == Access.READ ? read : write;
  }

  /** Changes the read units of one replica alone. Returns null, or why that is refused. Waits. */
  static @Nullable String override(
      ScalableResource resource, String region, long units, TableUpdater updater) {
    Map<String, Object> throughput = Map.of("ReadCapacityUnits", units);
    String index = resource.index();
    Map<String, Object> update =
        index == null
            ? Map.of("RegionName", region, "ProvisionedThroughputOverride", throughput)
            : Map.of(
                "RegionName",
                region,
                "GlobalSecondaryIndexes",
                List.of(Map.of("IndexName", index, "ProvisionedThroughputOverride", throughput)));
    return updater.update(
        TreeCodec.JSON.write(
            Map.of(
                "TableName",
                resource.table(),
                "ReplicaUpdates",
                List.of(Map.of("Update", update)))));
  }

  /** Changes the units of a resource. Returns null, or why that is refused. Waits. */
  @Nullable String change(ScalableResource resource, long units, TableUpdater updater) {
    Map<String, Object> throughput = new LinkedHashMap<>();
    throughput.put("ReadCapacityUnits", resource.access() == Access.READ ? units : read);
    throughput.put("WriteCapacityUnits", resource.access() == Access.WRITE ? units : write);
    Map<String, Object> body = new LinkedHashMap<>();
    body.put("TableName", resource.table());
    if (resource.index() == null) {
      body.put("ProvisionedThroughput", throughput);
    } else {
      body.put(
          "GlobalSecondaryIndexUpdates",
          List.of(
              Map.of(
                  "Update",
                  Map.of(
                      "IndexName",
                      String.valueOf(resource.index()),
                      "ProvisionedThroughput",
                      throughput))));
    }
    return updater.update(TreeCodec.JSON.write(body));
  }
}
