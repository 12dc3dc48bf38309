package dev.partita.inspect.traffic;

import dev.partita.json.JsonRecord;
import dev.partita.model.Item;
import dev.partita.model.KeyAttribute;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * How often each attribute had each {@link ValueKind}, in written or in stored items.
 *
 * @param isPartial whether attributes are missing for lack of room
 */
public record AttributeKinds(Map<String, Map<String, Long>> counts, boolean isPartial)
    implements JsonRecord {
  /** Of no items. */
  public static final AttributeKinds NONE = new AttributeKinds(Map.of(), false);

  /** An upper bound of the memory for one attribute, without its name. */
  public static final int ATTRIBUTE_BYTES = 250;

  private static final int ATTRIBUTES_MAX = 256;
  private static final int NAME_CHARACTERS_MAX = 255;

  /** One count. */
  public long count(String attribute, ValueKind kind) {
    return counts.getOrDefault(attribute, Map.of()).getOrDefault(kind.name(), 0L);
  }

  /** Whether the counts of an attribute are complete. */
  public boolean knows(String attribute) {
    return !isPartial || counts.containsKey(attribute);
  }

  /** The values that an index with this key attribute would reject. */
  public Map<ValueKind, Long> unfitFor(KeyAttribute key) {
    Map<ValueKind, Long> unfit = new EnumMap<>(ValueKind.class);
    for (ValueKind kind : ValueKind.values()) {
      long count = count(key.name(), kind);
      if (count > 0
          && kind != ValueKind.REMOVED
          && kind != ValueKind.COPIED
          && kind != ValueKind.of(key.type())) {
        unfit.put(kind, count);
      }
    }
    return unfit;
  }

  AttributeKinds plus(AttributeKinds other) {
    Map<String, Map<String, Long>> both = new HashMap<>(counts);
    other.counts.forEach((name, kinds) -> {
      if (both.size() < ATTRIBUTES_MAX || both.containsKey(name)) {
        both.merge(name, kinds, Traffic::sum);
      }
    });
    return new AttributeKinds(
        both, isPartial || other.isPartial || !both.keySet().containsAll(other.counts.keySet()));
  }

  /** Counts attributes. Not thread-safe. */
  @SuppressWarnings("EnumOrdinal") // Indexes an array that is never stored.
  public static final class Tally {
    private final Map<String, long[]> counts = new HashMap<>();
    private final IntPredicate memory;
    private boolean isPartial;

    /** {@code memory} takes a number of bytes, or returns false. */
    public Tally(IntPredicate memory) {
      this.memory = memory;
    }

    /** Counts all attributes of an item. */
    public void add(Item item) {
      item.attributes().forEach((name, value) -> add(name, ValueKind.of(value)));
    }

    /** Counts one attribute, unless its name is too long for a key. */
    public void add(String name, ValueKind kind) {
      long[] kinds = counts.get(name);
      if (kinds == null) {
        if (isPartial || name.length() > NAME_CHARACTERS_MAX) {
          return;
        }
        if (counts.size() == ATTRIBUTES_MAX || !memory.test(ATTRIBUTE_BYTES + 6 * name.length())) {
          isPartial = true;
          return;
        }
        kinds = new long[ValueKind.values().length];
        counts.put(name, kinds);
      }
      kinds[kind.ordinal()]++;
    }

    /** The counts so far. */
    public AttributeKinds snapshot() {
      Map<String, Map<String, Long>> named = new HashMap<>();
      counts.forEach((name, kinds) -> {
        for (ValueKind kind : ValueKind.values()) {
          if (kinds[kind.ordinal()] > 0) {
            named
                .computeIfAbsent(name, _ -> new HashMap<>())
                .put(kind.name(), kinds[kind.ordinal()]);
          }
        }
      });
      return new AttributeKinds(named, isPartial);
    }
  }
}
