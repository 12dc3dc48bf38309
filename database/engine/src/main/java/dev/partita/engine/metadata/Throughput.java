package dev.partita.engine.metadata;

import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.WarmThroughput;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a table or one of its global indexes may use.
 *
 * @param index null for the table itself
 * @param readUnits 0 on demand
 * @param writeUnits 0 on demand
 */
public record Throughput(
    @Nullable GlobalIndex index,
    long readUnits,
    long writeUnits,
    ThroughputChanges changes,
    @Nullable OnDemandThroughput onDemand,
    @Nullable WarmThroughput warm) {

  /** Of nothing. */
  public static final Throughput NONE =
      new Throughput(null, 0, 0, ThroughputChanges.NONE, null, null);

  /** That of a table without its indexes. */
  public static Throughput of(TableSettings settings) {
    return new Throughput(
        null,
        settings.readCapacityUnits(),
        settings.writeCapacityUnits(),
        settings.changes(),
        settings.onDemandThroughput(),
        settings.warmThroughput());
  }

  /** That of a global index. */
  public static Throughput of(GlobalIndex index) {
    return new Throughput(
        index,
        index.readCapacityUnits(),
        index.writeCapacityUnits(),
        index.changes(),
        index.onDemandThroughput(),
        index.warmThroughput());
  }

  /** That of a table, and then of each global index. */
  public static List<Throughput> allOf(TableDescriptor table) {
    List<Throughput> all = new ArrayList<>();
    all.add(of(table.settings()));
    for (Index any : table.indexes()) {
      if (any instanceof GlobalIndex index) {
        all.add(of(index));
      }
    }
    return all;
  }
}
