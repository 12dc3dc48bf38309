package dev.partita.inspect.capture;

import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.ItemSizes;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.OptionalInt;

/** Remembers fingerprints of large items, to tell how much a later put changes. Not thread-safe. */
final class LargePuts {
  static final int BYTES = 24_000;

  private static final int ITEMS = 256;

  /** Attributes are hashed by name into this many groups; the largest has the first. */
  private static final int GROUPS = 16;

  private final int[] identities = new int[ITEMS];
  private final int[] hashes = new int[ITEMS * GROUPS];

  /** The hash and the bytes of each group of attributes. */
  static final class Fingerprint {
    private final int[] hashes = new int[GROUPS];
    private final int[] bytes = new int[GROUPS];

    Fingerprint(Item item) {
      Map<String, AttributeValue> attributes = item.attributes();
      String largest =
          Collections.max(
                  attributes.entrySet(),
                  Comparator.comparingInt(each -> ItemSizes.of(each.getValue())))
              .getKey();
      attributes.forEach((name, value) -> {
        int group = name.equals(largest) ? 0 : 1 + Math.floorMod(name.hashCode(), GROUPS - 1);
        hashes[group] += 31 * value.hashCode() + name.hashCode();
        bytes[group] += ItemSizes.ofName(name) + ItemSizes.of(value);
      });
    }
  }

  /** Stores a fingerprint. Returns at least the changed bytes; empty if it is new or the same. */
  OptionalInt put(int identity, Fingerprint item) {
    int slot = slot(identity);
    int changed = 0;
    for (int group = 0; group < GROUPS; group++) {
      changed += hashes[slot * GROUPS + group] == item.hashes[group] ? 0 : item.bytes[group];
      hashes[slot * GROUPS + group] = item.hashes[group];
    }
    boolean isKnown = identities[slot] == identity;
    identities[slot] = identity;
    return isKnown && changed > 0 ? OptionalInt.of(changed) : OptionalInt.empty();
  }

  /** The item was deleted or updated. */
  void forget(int identity) {
    if (identities[slot(identity)] == identity) {
      identities[slot(identity)] = 0;
    }
  }

  private static int slot(int identity) {
    return Math.floorMod(identity ^ (identity >>> 16), ITEMS);
  }
}
