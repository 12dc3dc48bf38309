package dev.partita.engine.metadata;

import dev.partita.engine.index.IndexDefinition;
import dev.partita.model.KeySchema;
import dev.partita.model.api.BillingMode;
import dev.partita.model.api.OnDemandThroughput;
import dev.partita.model.api.SseType;
import dev.partita.model.api.StreamViewType;
import dev.partita.model.api.TableClass;
import dev.partita.model.api.WarmThroughput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What all replicas of a global table have in common, unless {@link ReplicaOverrides} say
 * otherwise.
 *
 * @param globalIndexes including vector indexes; ordered by name, and with the number 0, because
 *     each region numbers them itself
 * @param capacities by the name of the global index, and {@link #TABLE}
 * @param timeToLiveAttribute null if items do not expire
 */
public record SharedSettings(
    KeySchema key,
    List<IndexDefinition> localIndexes,
    List<IndexDefinition> globalIndexes,
    BillingMode billingMode,
    Map<String, Units> capacities,
    @Nullable TableClass tableClass,
    @Nullable SseType sseType,
    @Nullable String timeToLiveAttribute,
    StreamViewType stream) {

  /** Stands for the table itself among the names of its indexes. */
  public static final String TABLE = "";

  /**
   * The capacity of a table or global index.
   *
   * @param read provisioned units a second, 0 on demand
   * @param write likewise
   */
  public record Units(
      long read, long write, @Nullable OnDemandThroughput onDemand, @Nullable WarmThroughput warm) {

    /** The provisioned units and the maximum on demand with the overrides of a replica. */
    public Units overridden(@Nullable Long readUnits, @Nullable Long readMaximum) {
      if (write != 0) {
        return new Units(readUnits == null ? read : readUnits, write, onDemand, warm);
      }
      if (readMaximum == null) {
        return this;
      }
      Long writeMaximum = onDemand == null ? null : onDemand.maxWriteRequestUnits();
      return new Units(read, write, new OnDemandThroughput(readMaximum, writeMaximum), warm);
    }

    /** The maximum of read request units on demand; null if there is none. */
    public @Nullable Long readMaximum() {
      return onDemand == null ? null : onDemand.maxReadRequestUnits();
    }
  }

  /** The settings of a table. One without a stream gets that of a first replica. */
  public static SharedSettings of(TableDescriptor table) {
    List<IndexDefinition> local = new ArrayList<>();
    List<IndexDefinition> global = new ArrayList<>();
    Map<String, Units> capacities = new HashMap<>();
    capacities.put(TABLE, units(Throughput.of(table.settings())));
    for (Index index : table.indexes()) {
      if (index instanceof LocalIndex) {
        local.add(index.definition());
      } else if (index instanceof GlobalIndex own && own.followsChanges()) {
        global.add(definition(own));
        capacities.put(own.name(), units(Throughput.of(own)));
      } else if (index instanceof VectorIndex own && own.followsChanges()) {
        global.add(definition(own));
      }
    }
    global.sort(Comparator.comparing(IndexDefinition::name));
    TimeToLive timeToLive = table.derived().timeToLive();
    StreamDescriptor stream = table.derived().enabledStream();
    return new SharedSettings(
        table.keySchema(),
        List.copyOf(local),
        List.copyOf(global),
        table.settings().billingMode(),
        Map.copyOf(capacities),
        table.settings().tableClass(),
        table.settings().sseType(),
        timeToLive != null && timeToLive.marksItems() ? timeToLive.attribute() : null,
        stream == null ? StreamViewType.NEW_AND_OLD_IMAGES : stream.viewType());
  }

  /** The definition of an index without its regional number. */
  public static IndexDefinition definition(GlobalIndex index) {
    return definition((PropagatedIndex) index);
  }

  /** The same for a global or vector index. */
  public static IndexDefinition definition(PropagatedIndex index) {
    return new IndexDefinition(
        index.name(), 0, index.key(), index.projection(), index.definition().vector());
  }

  private static Units units(Throughput of) {
    return new Units(of.readUnits(), of.writeUnits(), of.onDemand(), of.warm());
  }

  /** The capacity of the table or of one of its global indexes, which must exist. */
  public Units units(String name) {
    return Objects.requireNonNull(capacities.get(name), name);
  }

  /** The same, as a replica has it. */
  public Units units(String name, ReplicaOverrides overrides) {
    return units(name)
        .overridden(overrides.readUnits().get(name), overrides.readMaxima().get(name));
  }
}
