package dev.partita.inspect.trial;

import dev.partita.engine.feed.TableFeed;
import dev.partita.inspect.remedy.Read;
import dev.partita.inspect.remedy.Target;
import dev.partita.inspect.traffic.AttributeKinds;
import dev.partita.inspect.traffic.ResourceUse;
import dev.partita.inspect.traffic.TableUse;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.expression.FilterTerm;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One pass over a stored table: counts of all its items, and as many of them as fit in a copy. */
public final class Survey {
  private static final int ITEMS_MAX = 10_000;
  private static final int ITEM_OVERHEAD_BYTES = 100;

  /** A pass may take this share of the remaining time. */
  private static final int TIME_SHARE = 3;

  private final TableUse table;
  private final List<Target> resources;
  private final long bytesMax;
  private final Map<String, Set<AttributeValue>> wantedValues = new HashMap<>();
  private final AttributeKinds.Tally tally = new AttributeKinds.Tally(_ -> true);
  private final Map<String, Long> omitted = new HashMap<>();
  private final Map<String, Set<List<AttributeValue>>> partitionKeys = new HashMap<>();
  private final Map<String, KeySchema> keys = new HashMap<>();

  /** Items that a read selects by equality get half of a copy that cannot hold all. */
  private final Part wanted = new Part();

  private final Part others = new Part();
  private long itemCount;
  private boolean hasReadAll;

  private static final class Part {
    final List<Item> items = new ArrayList<>();
    long bytes;
  }

  Survey(TableUse table, List<Read> reads, long bytesMax) {
    this.table = table;
    this.resources = table.resources().stream().map(Target::of).toList();
    this.bytesMax = bytesMax;
    table.resources().forEach(resource -> keys.put(resource.index(), resource.key()));
    for (Read read : reads) {
      for (FilterTerm term : read.isScan() ? read.filter() : read.key()) {
        if (term.kind() == FilterTerm.Kind.EQUAL) {
          wantedValues
              .computeIfAbsent(term.attribute(), _ -> new HashSet<>())
              .addAll(term.values());
        }
      }
    }
  }

  /** Reads to the end of the table, or until {@code isEnough} or the time is used up. */
  void read(StoredTables.Items stored, Trials trials, Predicate<Survey> isEnough)
      throws IOException {
    trials.checkTime();
    long spare = trials.nanosLeft() - trials.nanosLeft() / TIME_SHARE;
    byte[] from = null;
    do {
      TableFeed.Page page = stored.scan(from);
      page.items().forEach(this::add);
      from = page.next();
    } while (from != null && trials.nanosLeft() > spare && !isEnough.test(this));
    hasReadAll = from == null;
  }

  private void add(Item stored) {
    Item item = Item.of(stored.attributes());
    itemCount++;
    tally.add(item);
    keys.forEach((index, key) -> {
      if (has(item, key.attributes())) {
        Set<List<AttributeValue>> seen = partitionKeys.computeIfAbsent(index, _ -> new HashSet<>());
        if (seen.size() <= ResourceUse.KEYS) {
          seen.add(key.partitionKeys().stream().map(each -> item.get(each.name())).toList());
        }
      } else if (has(item, key.partitionKeys())) {
        omitted.merge(index, 1L, Long::sum);
      }
    });
    boolean isWanted =
        wantedValues.entrySet().stream()
            .anyMatch(each -> each.getValue().contains(item.get(each.getKey())));
    Part part = isWanted ? wanted : others;
    part.items.add(Item.ofEncoded(stored.encoded()));
    part.bytes += bytes(item);
    while (wanted.items.size() + others.items.size() > ITEMS_MAX
        || wanted.bytes + others.bytes > bytesMax) {
      Part larger = wanted.bytes > others.bytes ? wanted : others;
      larger.bytes -= bytes(larger.items.removeLast());
    }
  }

  /** With its rows in the indexes, most of which are sparse in a single-table design. */
  private long bytes(Item item) {
    long bytes = 0;
    KeySchema tableKey = table.own().key();
    for (Target resource : resources) {
      if (has(item, resource.key().attributes())) {
        bytes +=
            ITEM_OVERHEAD_BYTES
                + resource.projection().project(item, resource.key(), tableKey).size();
      }
    }
    return bytes;
  }

  static boolean has(Item item, List<KeyAttribute> attributes) {
    for (KeyAttribute attribute : attributes) {
      AttributeValue value = item.get(attribute.name());
      if (value == null || !attribute.takes(value)) {
        return false;
      }
    }
    return true;
  }

  List<Item> sample() {
    return Stream.concat(wanted.items.stream(), others.items.stream()).toList();
  }

  /** The items that were read. */
  public long itemCount() {
    return itemCount;
  }

  /** Whether these are all items of the table. */
  public boolean hasReadAll() {
    return hasReadAll;
  }

  /** What the attributes of the items hold. */
  public AttributeKinds kinds() {
    return tally.snapshot();
  }

  /** The items that have the partition key of an index, but not its sort key. */
  public long omittedBy(String index) {
    return omitted.getOrDefault(index, 0L);
  }

  /** Whether the table or index has more than {@link ResourceUse#KEYS} partition keys. */
  public boolean hasManyKeys(String index) {
    return partitionKeys.getOrDefault(index, Set.of()).size() > ResourceUse.KEYS;
  }
}
