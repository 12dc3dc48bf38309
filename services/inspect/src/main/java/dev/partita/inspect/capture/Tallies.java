package dev.partita.inspect.capture;

import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.inspect.traffic.Count;
import dev.partita.inspect.traffic.ReadPlan;
import dev.partita.inspect.traffic.Shape;
import dev.partita.inspect.traffic.Traffic;
import dev.partita.model.api.ConsumedCapacity;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds up requests by pattern and by table. Not thread-safe. */
final class Tallies {
  /** From this size on, an item is large. */
  static final int LARGE_BYTES = 4 << 10;

  /** A change is small if it is at most this fraction of its item. */
  private static final int SMALL_SHARE = 4;

  private static final int UNPROCESSED_MAX = 10_000;
  private static final int UNPROCESSED_BYTES = 64;

  private final TableCatalog catalog;
  private final InspectorPool.Share memory;
  private final Map<Shape, PatternTally> patterns = new LinkedHashMap<>();
  private final Map<String, TableTally> tables = new LinkedHashMap<>();

  /** The pattern that has left each item unprocessed, by {@link #retry}. */
  private final Map<Integer, PatternTally> unprocessed = new HashMap<>();

  private @Nullable LargePuts largePuts;
  private @Nullable Sequences sequences;
  private long untracked;

  Tallies(TableCatalog catalog, InspectorPool.Share memory) {
    this.catalog = catalog;
    this.memory = memory;
  }

  /** Counts a request, and returns its pattern; null if there is no room for that. */
  @Nullable PatternTally add(SeenRequest request, Analysis asked) {
    // Tests create tables by the hundreds; the names would use up the room for patterns.
    Shape shape =
        asked.isAboutTables ? new Shape(request.shape().operation(), "", "", "") : request.shape();
    ReadPlan plan = request.hasFailed() ? null : asked.plan;
    PatternTally pattern = patterns.get(shape);
    if (pattern == null) {
      if (!take(PatternTally.bytes(request))) {
        untracked++;
        return null;
      }
      pattern = new PatternTally(shape, request);
      patterns.put(shape, pattern);
    }
    if (plan != null && pattern.plan == null) {
      pattern.plan = take(plan.bytes()) ? plan : null;
      untracked += pattern.plan == null ? 1 : 0;
    }
    if (plan != null && !asked.isNextPage && !(asked.filter.isEmpty() && asked.index.isEmpty())) {
      pattern.sample(request, asked.valueTypes(), this::take);
    }
    pattern.add(request);
    return pattern;
  }

  private boolean take(int bytes) {
    boolean hasRoom = memory.hasRoom(bytes);
    memory.add(hasRoom ? bytes : 0);
    return hasRoom;
  }

  /** Counts the keys of a request that has reached its table. */
  void accessed(Analysis asked) {
    for (Access access : asked.accesses) {
      TableTally table = table(access.table());
      if (table != null) {
        table.accessed(access);
        if (largePuts != null && asked.isWrite && !access.isPut()) {
          largePuts.forget(table.identity(access));
        }
        PatternTally earlier =
            unprocessed.isEmpty() ? null : unprocessed.remove(retry(table, access, asked));
        if (earlier != null) {
          earlier.add(Count.RESENT_ITEMS, 1);
          memory.add(-UNPROCESSED_BYTES);
        }
      }
    }
  }

  /** A read does not repeat a write. */
  private static int retry(TableTally table, Access access, Analysis asked) {
    return 2 * table.identity(access) + (asked.isWrite ? 1 : 0);
  }

  /** Counts what a successful request has done. */
  void executed(PatternTally pattern, Analysis asked, Result result, long minute) {
    for (ConsumedCapacity capacity : result.capacities()) {
      TableTally table = table(capacity.tableName());
      if (table != null) {
        table.consumed(capacity, asked, minute);
        if (!asked.isWrite) {
          boolean isScan = asked.plan != null && asked.plan.isScan();
          table.phases.read(pattern, isScan, result.itemsRead(), result.itemsReturned());
        }
      }
    }
    pattern.add(Count.EXECUTED, 1);
    pattern.add(Count.SINGLE_ACTIONS, asked.isSingleAction);
    pattern.add(Count.NEXT_PAGES, asked.isNextPage);
    boolean isCut =
        result.hasMore() && (asked.limit == null || result.itemsReturned() < asked.limit);
    pattern.add(Count.CUT_PAGES, isCut);
    pattern.add(
        Count.LIMITED_PAGES, isCut && asked.limit != null && result.itemsRead() >= asked.limit);
    pattern.add(
        Count.FINISHED_SCANS,
        asked.plan != null && asked.plan.isScan() && !asked.isLaterSegment && !result.hasMore());
    for (Access left : result.unprocessed()) {
      TableTally table = table(left.table());
      if (table != null && unprocessed.size() < UNPROCESSED_MAX && take(UNPROCESSED_BYTES)) {
        pattern.add(Count.UNPROCESSED_ITEMS, 1);
        if (unprocessed.put(retry(table, left, asked), pattern) != null) {
          memory.add(-UNPROCESSED_BYTES);
        }
      }
    }
  }

  /** Relates a successful request to those before it. */
  void follow(PatternTally pattern, Analysis asked, SeenRequest request) {
    if (sequences == null) {
      if (!take(Sequences.BYTES)) {
        return;
      }
      sequences = new Sequences();
    }
    Shape shape = request.shape();
    boolean isGet = shape.operation().equals("GetItem");
    if (!isGet) {
      sequences.other(asked.plan == null ? 0 : request.itemsReturned(), request.wallMillis());
    }
    for (Access access : isGet || asked.isWrite ? asked.accesses : List.<Access>of()) {
      TableTally table = tables.get(access.table());
      if (table != null && isGet) {
        pattern.add(
            Count.GETS_IN_RUNS,
            sequences.get(table.identity(access), request.itemsRead() > 0, request.wallMillis()));
      } else if (table != null && sequences.write(table.identity(access), request.wallMillis())) {
        pattern.add(
            Count.PUTS_AFTER_READS, shape.operation().equals("PutItem") && shape.text().isEmpty());
      }
    }
  }

  /** Compares an update with the size of its item, which its write units show. */
  static void updated(PatternTally pattern, int requestBytes, double units) {
    if (units * 1_024 > LARGE_BYTES) {
      largeWrite(pattern, requestBytes, units);
    }
  }

  /** Compares the put of a large item with the previous one. */
  void put(PatternTally pattern, Access access, LargePuts.Fingerprint item, double units) {
    TableTally table = table(access.table());
    if (largePuts == null && take(LargePuts.BYTES)) {
      largePuts = new LargePuts();
    }
    if (table != null && largePuts != null) {
      largePuts
          .put(table.identity(access), item)
          .ifPresent(changed -> largeWrite(pattern, changed, units));
    }
  }

  private static void largeWrite(PatternTally pattern, int changedBytes, double units) {
    pattern.add(Count.LARGE_WRITES, 1);
    if ((double) changedBytes * SMALL_SHARE <= units * 1_024) {
      pattern.add(Count.SMALL_CHANGES, 1);
      pattern.add(Count.SMALL_CHANGE_HALF_UNITS, Result.halves(units));
    }
  }

  private @Nullable TableTally table(String name) {
    TableDescriptor present = catalog.find(name);
    TableTally table = tables.get(name);
    if (table == null && present != null) {
      if (!memory.hasRoom(TableTally.bytes(present))) {
        untracked++;
        return null;
      }
      table = new TableTally(present, this::take);
      tables.put(name, table);
    }
    int grown = table == null || present == null ? 0 : table.follow(present);
    if (grown != 0) {
      memory.add(grown);
    }
    return table;
  }

  Traffic snapshot() {
    tables.keySet().forEach(this::table);
    return new Traffic(
        patterns.values().stream().map(PatternTally::snapshot).toList(),
        tables.values().stream().map(TableTally::snapshot).toList(),
        untracked);
  }

  void clear() {
    patterns.clear();
    tables.clear();
    unprocessed.clear();
    largePuts = null;
    sequences = null;
    untracked = 0;
    memory.clear();
  }
}
