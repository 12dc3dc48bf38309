package dev.partita.inspect.capture;

import dev.partita.engine.index.ProjectedAttributes;
import dev.partita.engine.metadata.GlobalIndex;
import dev.partita.engine.metadata.Index;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.engine.metadata.TimeToLive;
import dev.partita.engine.metadata.VectorIndex;
import dev.partita.inspect.traffic.AttributeKinds;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.inspect.traffic.ValueKind;
import dev.partita.inspect.traffic.WriteMix;
import dev.partita.model.AttributeValue;
import dev.partita.model.api.Capacity;
import dev.partita.model.api.ConsumedCapacity;
import dev.partita.model.api.ProjectionType;
import dev.partita.model.expression.Assignment;
import dev.partita.model.expression.Update;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The use of one table. It outlives the table, which tests often delete. Not thread-safe. */
final class TableTally {
  private static final int MINUTES = 60;
  private static final int OVERHEAD_BYTES = 2_000;
  private static final ProjectedAttributes ALL =
      new ProjectedAttributes(ProjectionType.ALL, List.of());

  final Phases phases = new Phases();

  private final String name;
  private final long[] minutes = new long[MINUTES];
  private final long[] reads = new long[MINUTES];
  private final long[] writes = new long[MINUTES];
  private final AttributeKinds.Tally written;
  private final AttributeKinds.Tally updated;
  private String timeToLive = "";
  private List<String> vectorIndexes = List.of();
  private long vectorAttributes;
  private long deletes;
  private long updates;
  private ResourceTally own;
  private Map<String, ResourceTally> indexes = Map.of();
  private List<ResourceTally> globals = List.of();
  private long readCapacity;
  private long writeCapacity;
  private int tableId = -1;
  private long version;

  TableTally(TableDescriptor table, IntPredicate memory) {
    this.written = new AttributeKinds.Tally(memory);
    this.updated = new AttributeKinds.Tally(memory);
    this.name = table.name();
    this.own = new ResourceTally("", table.keySchema(), ALL);
  }

  static int bytes(TableDescriptor table) {
    return OVERHEAD_BYTES + (1 + table.indexes().size()) * ResourceTally.BYTES;
  }

  /** Takes the present schema; returns by how many bytes this has grown. */
  int follow(TableDescriptor table) {
    if (table.tableId() == tableId && table.version() == version) {
      return 0;
    }
    int before = tableId < 0 ? 0 : OVERHEAD_BYTES + (1 + indexes.size()) * ResourceTally.BYTES;
    tableId = table.tableId();
    version = table.version();
    own = own.redefine(table.keySchema(), ALL);
    readCapacity = table.settings().readCapacityUnits();
    writeCapacity = table.settings().writeCapacityUnits();
    vectorIndexes = VectorIndex.allOf(table).stream().map(VectorIndex::name).toList();
    vectorAttributes =
        VectorIndex.allOf(table).stream()
            .mapToLong(index ->
                1L + index.schema().filters().size() + index.projection().nonKeyAttributes().size())
            .sum();
    TimeToLive expiry = table.derived().timeToLive();
    timeToLive = expiry != null && expiry.marksItems() ? expiry.attribute() : "";
    Map<String, ResourceTally> present = new LinkedHashMap<>();
    globals = new ArrayList<>();
    for (Index index : table.indexes()) {
      if (!(index instanceof VectorIndex)) {
        ResourceTally known = indexes.get(index.name());
        ResourceTally tally =
            known == null
                ? new ResourceTally(index.name(), index.key(), index.projection())
                : known.redefine(index.key(), index.projection());
        present.put(index.name(), tally);
        tally.isLocal = !(index instanceof GlobalIndex);
        if (index instanceof GlobalIndex global) {
          globals.add(tally);
          readCapacity += global.readCapacityUnits();
          writeCapacity += global.writeCapacityUnits();
        }
      }
    }
    indexes = present;
    return OVERHEAD_BYTES + (1 + indexes.size()) * ResourceTally.BYTES - before;
  }

  /** A hash of the item, which differs in a later table of the same name. */
  int identity(Access access) {
    return 31 * access.identity(own.key()) + tableId;
  }

  void accessed(Access access) {
    // A local index shares the partitions of its table.
    ResourceTally index = indexes.get(access.index());
    (index != null && globals.contains(index) ? index : own).accessed(access.item()::get);
    if (access.isPut()) {
      globals.forEach(global -> global.accessed(access.item()::get));
      indexes.values().forEach(each -> each.put(access.item()));
      written.add(access.item());
    }
    deletes += access.isDelete() ? 1 : 0;
    phases.wrote(access);
    Update update = access.update();
    if (update != null) {
      updates++;
      Map<String, AttributeValue> literals = new HashMap<>();
      for (String attribute : update.topLevelAttributes()) {
        ValueKind kind = kind(update, attribute);
        written.add(attribute, kind);
        updated.add(attribute, kind);
        Update.Foreseen value = Assignment.of(update, attribute).value();
        if (value != null && value.literal() != null) {
          literals.put(attribute, value.literal());
        }
      }
      globals.forEach(global -> global.accessed(literals::get));
    }
  }

  private static ValueKind kind(Update update, String attribute) {
    Assignment assignment = Assignment.of(update, attribute);
    if (assignment.mayCopy()) {
      return ValueKind.COPIED;
    }
    Update.Foreseen value = assignment.value();
    if (value == null) {
      return update.reachesInto(attribute) ? ValueKind.OTHER : ValueKind.REMOVED;
    }
    return value.literal() == null ? ValueKind.of(value.type()) : ValueKind.of(value.literal());
  }

  void consumed(ConsumedCapacity capacity, Analysis asked, long minute) {
    int slot = Math.floorMod(minute, MINUTES);
    if (minutes[slot] != minute) {
      minutes[slot] = minute;
      reads[slot] = 0;
      writes[slot] = 0;
    }
    long read = Result.readHalves(capacity, asked.isWrite);
    long written = Result.halves(capacity.capacityUnits()) - read;
    reads[slot] += read;
    writes[slot] += written;
    if (written > 0) {
      int items = Math.max(1, asked.accesses.size());
      own.wrote(items, capacity.table() == null ? 0 : capacity.table().capacityUnits());
      wrote(items, capacity.localSecondaryIndexes());
      wrote(items, capacity.globalSecondaryIndexes());
      for (Access access : asked.accesses) {
        Update update = access.update();
        if (update != null && access.table().equals(name)) {
          updated(update, capacity);
        }
      }
    }
  }

  /** The updated item is unknown, but it has a row in each index that charged for the update. */
  private void updated(Update update, ConsumedCapacity capacity) {
    indexes.forEach((index, tally) -> {
      Map<String, Capacity> charged =
          tally.isLocal ? capacity.localSecondaryIndexes() : capacity.globalSecondaryIndexes();
      if (charged == null || !charged.containsKey(index)) {
        tally.updatedWithoutRow(update, own.key());
      }
    });
  }

  private void wrote(int items, @Nullable Map<String, Capacity> byIndex) {
    if (byIndex != null) {
      byIndex.forEach((index, capacity) -> {
        ResourceTally tally = indexes.get(index);
        if (tally != null) {
          tally.wrote(items, capacity.capacityUnits());
        }
      });
    }
  }

  TableUse snapshot() {
    long newest = Arrays.stream(minutes).max().orElse(0);
    Map<String, Long> minuteReads = new HashMap<>();
    Map<String, Long> minuteWrites = new HashMap<>();
    for (int slot = 0; slot < MINUTES; slot++) {
      if (minutes[slot] > Math.max(0, newest - MINUTES)) {
        minuteReads.put(Long.toString(minutes[slot]), reads[slot]);
        minuteWrites.put(Long.toString(minutes[slot]), writes[slot]);
      }
    }
    return new TableUse(
        name,
        readCapacity,
        writeCapacity,
        /* hasVectorIndex= */ vectorAttributes > 0,
        vectorIndexes,
        vectorAttributes,
        timeToLive,
        written.snapshot(),
        deletes,
        new WriteMix(phases.puts, phases.refills, updates, updated.snapshot()),
        /* repetitions= */ 0,
        Stream.concat(Stream.of(own), indexes.values().stream())
            .map(ResourceTally::snapshot)
            .toList(),
        minuteReads,
        minuteWrites);
  }
}
