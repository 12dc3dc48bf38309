package dev.partita.engine.operation;

import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.StoredItem;
import dev.partita.engine.group.TransactionSize;
import dev.partita.engine.index.RowChange;
import dev.partita.engine.index.VectorSchema;
import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.LocalIndex;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.model.CapacityUnits;
import dev.partita.model.api.Capacity;
import dev.partita.model.api.ConsumedCapacity;
import dev.partita.model.api.ReturnConsumedCapacity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** ConsumedCapacity as the request asked for it. */
public final class ConsumedCapacities {

  /** Units that were used on a table and, by name, on its indexes. */
  public static final class Usage {
    private double table;
    private double failed;
    private final Map<String, OfIndex> indexes = new TreeMap<>();
    private final Map<String, Double> vectorBytes = new TreeMap<>();

    private record OfIndex(Index index, double units) {
      static OfIndex sum(OfIndex one, OfIndex other) {
        return new OfIndex(one.index, one.units + other.units);
      }
    }

    /** Nothing but {@code units} on the table. */
    public static Usage ofTable(double units) {
      Usage usage = new Usage();
      usage.table = units;
      return usage;
    }

    /**
     * The units of a write of one item: for the larger of the item before and after, and for its
     * index rows.
     */
    public static Usage ofWrite(TableDescriptor table, byte[] key, Outcome.Applied applied) {
      StoredItem before = applied.before();
      StoredItem after = applied.after();
      Usage usage = ofTable(CapacityUnits.write(writtenSize(table, applied)));
      usage.addIndexWrites(table, key, before, after);
      return usage;
    }

    /**
     * The units of a transaction for one item that it wrote or checked: double on the table; on an
     * index the same as outside a transaction, as others have observed on AWS.
     */
    public static Usage ofTransaction(TableDescriptor table, byte[] key, Outcome.Applied applied) {
      Usage usage = ofTable(CapacityUnits.writeTransactional(writtenSize(table, applied)));
      usage.addIndexWrites(table, key, applied.before(), applied.after());
      return usage;
    }

    private static int writtenSize(TableDescriptor table, Outcome.Applied applied) {
      List<VectorSchema> vectors = VectorIndex.vectorsOf(table);
      if (vectors.isEmpty()) {
        return TransactionSize.of(applied);
      }
      return Stream.of(applied.before(), applied.after())
          .filter(Objects::nonNull)
          .mapToInt(stored -> VectorSchema.writtenSize(vectors, stored.item()))
          .max()
          .orElse(0);
    }

    /** Adds what the rows of all indexes cost when an item changes. */
    void addIndexWrites(
        TableDescriptor table,
        byte[] key,
        @Nullable StoredItem before,
        @Nullable StoredItem after) {
      for (Index index : table.indexes()) {
        RowChange row =
            index.change(
                table.keySchema(), key, StoredItem.itemOf(before), StoredItem.itemOf(after));
        if (row.isNothing()) {
          continue;
        }
        if (index instanceof VectorIndex) {
          vectorBytes.merge(index.name(), (double) VectorIndex.writtenBytes(row), Double::sum);
        } else {
          add(index, row.writeUnits());
        }
      }
    }

    /** Adds what was used on an index. */
    public void add(Index index, double units) {
      indexes.merge(index.name(), new OfIndex(index, units), OfIndex::sum);
    }

    /** Adds what another write to the table used. */
    public void add(Usage other) {
      table += other.table;
      failed += other.failed;
      other.vectorBytes.forEach((name, bytes) -> vectorBytes.merge(name, bytes, Double::sum));
      other.indexes.forEach((name, used) -> indexes.merge(name, used, OfIndex::sum));
    }

    /** Adds what failed writes to the table used; only the sum shows it. */
    public void addFailed(double units) {
      failed += units;
    }

    private double total() {
      double sum = table + failed;
      for (OfIndex used : indexes.values()) {
        sum += used.units;
      }
      return sum;
    }

    /** The sum, what was used on the table, and on each index among those of its kind. */
    private ConsumedCapacity byIndex(String tableName) {
      Map<String, Capacity> local = new TreeMap<>();
      Map<String, Capacity> global = new TreeMap<>();
      indexes.forEach((name, used) -> {
        Map<String, Capacity> ofKind =
            switch (used.index) {
              case LocalIndex _ -> local;
              case GlobalIndex _ -> global;
              case VectorIndex _ -> throw new IllegalStateException("a vector index has no units");
            };
        ofKind.put(name, new Capacity(used.units));
      });
      return new ConsumedCapacity(
          tableName,
          total(),
          null,
          null,
          new Capacity(table),
          local.isEmpty() ? null : local,
          global.isEmpty() ? null : global,
          vectorBytes.isEmpty() ? null : vectorBytes);
    }
  }

  private ConsumedCapacities() {}

  /** Whether the request asked for consumed capacity. */
  public static boolean isAsked(@Nullable ReturnConsumedCapacity asked) {
    return asked != null && asked != ReturnConsumedCapacity.NONE;
  }

  /**
   * Null unless the request asked.
   *
   * @param tableName as the request named the table
   */
  public static @Nullable ConsumedCapacity of(
      @Nullable ReturnConsumedCapacity asked, String tableName, double units) {
    return of(asked, tableName, Usage.ofTable(units));
  }

  /** As above, with what indexes used. */
  public static @Nullable ConsumedCapacity of(
      @Nullable ReturnConsumedCapacity asked, String tableName, Usage usage) {
    return switch (asked) {
      case null -> null;
      case NONE -> null;
      case TOTAL -> new ConsumedCapacity(tableName, usage.total(), null);
      case INDEXES -> usage.byIndex(tableName);
    };
  }

  /** As above, for several tables, in the order of the map; null unless the request asked. */
  public static @Nullable List<ConsumedCapacity> ofAll(
      @Nullable ReturnConsumedCapacity asked, Map<String, Usage> usages) {
    List<ConsumedCapacity> capacities = new ArrayList<>();
    usages.forEach((table, usage) -> {
      ConsumedCapacity capacity = of(asked, table, usage);
      if (capacity != null) {
        capacities.add(capacity);
      }
    });
    return capacities.isEmpty() ? null : capacities;
  }

  /** What a transaction wrote; its write units are also returned separately. */
  public static @Nullable ConsumedCapacity ofTransactionWrites(
      @Nullable ReturnConsumedCapacity asked, String tableName, Usage usage) {
    return withUnits(of(asked, tableName, usage), ConsumedCapacities::written);
  }

  /** What a transaction read; its read units are also returned separately. */
  public static @Nullable ConsumedCapacity ofTransactionReads(
      @Nullable ReturnConsumedCapacity asked, String tableName, double units) {
    return withUnits(
        of(asked, tableName, units), capacity -> new Capacity(capacity, capacity, null));
  }

  private static Capacity written(double units) {
    return new Capacity(units, null, units);
  }

  private static @Nullable ConsumedCapacity withUnits(
      @Nullable ConsumedCapacity capacity, DoubleFunction<Capacity> units) {
    if (capacity == null) {
      return null;
    }
    Capacity total = units.apply(capacity.capacityUnits());
    return new ConsumedCapacity(
        capacity.tableName(),
        capacity.capacityUnits(),
        total.readCapacityUnits(),
        total.writeCapacityUnits(),
        capacity.table() == null ? null : units.apply(capacity.table().capacityUnits()),
        withUnits(capacity.localSecondaryIndexes(), units),
        withUnits(capacity.globalSecondaryIndexes(), units),
        capacity.vectorWriteRequestBytes());
  }

  private static @Nullable Map<String, Capacity> withUnits(
      @Nullable Map<String, Capacity> indexes, DoubleFunction<Capacity> units) {
    if (indexes == null) {
      return null;
    }
    Map<String, Capacity> changed = new TreeMap<>();
    indexes.forEach((name, capacity) -> changed.put(name, units.apply(capacity.capacityUnits())));
    return changed;
  }
}
