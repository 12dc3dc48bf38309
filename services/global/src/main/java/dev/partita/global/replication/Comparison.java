package dev.partita.global.replication;

import dev.partita.global.replication.DigestPage.Digest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The differences between pages that all replicas read from the same key.
 *
 * @param items keys that have an item in any replica
 * @param tombstones keys that have only tombstones
 * @param lagging keys that differ by a write that may be on its way
 * @param diverged keys that differ although every write of them was delivered
 * @param next where the shortest page ends; null at the end of the table
 */
record Comparison(
    long items, long tombstones, long lagging, List<Divergence> diverged, byte @Nullable [] next) {
  /**
   * A key that replication will not repair.
   *
   * @param byRegion lacks the regions that have neither an item nor a tombstone
   */
  record Divergence(byte[] key, Map<String, Digest> byRegion) {}

  /**
   * Compares the keys that all pages cover.
   *
   * @param horizon all writes up to this time were delivered before the pages were read
   */
  static Comparison of(Map<String, DigestPage> pages, long horizon) {
    byte[] end = null;
    NavigableMap<byte[], Map<String, Digest>> rows = new TreeMap<>(Arrays::compareUnsigned);
    for (Map.Entry<String, DigestPage> page : pages.entrySet()) {
      byte[] next = page.getValue().next();
      if (next != null && (end == null || Arrays.compareUnsigned(next, end) < 0)) {
        end = next;
      }
      for (Digest digest : page.getValue().digests()) {
        rows.computeIfAbsent(digest.key(), _ -> new HashMap<>()).put(page.getKey(), digest);
      }
    }
    long items = 0;
    long tombstones = 0;
    long lagging = 0;
    List<Divergence> diverged = new ArrayList<>();
    for (var row : (end == null ? rows : rows.headMap(end, false)).entrySet()) {
      List<Digest> found = List.copyOf(row.getValue().values());
      List<Digest> live = found.stream().filter(each -> !each.isDeleted()).toList();
      // Regions drop tombstones at different times, so a key without items is equal everywhere.
      if (live.isEmpty()) {
        tombstones++;
        continue;
      }
      items++;
      Digest first = live.getFirst();
      boolean isOneWrite =
          found.size() == pages.size()
              && found.stream().allMatch(each -> each.version().equals(first.version()))
              && live.stream().allMatch(each -> each.checksum() == first.checksum());
      if (isOneWrite) {
        // An expiry keeps the version of its item, so its time does not show that it is recent.
        lagging += live.size() == found.size() ? 0 : 1;
      } else if (found.stream().anyMatch(each -> each.version().time() > horizon)) {
        lagging++;
      } else {
        diverged.add(new Divergence(row.getKey(), row.getValue()));
      }
    }
    return new Comparison(items, tombstones, lagging, diverged, end);
  }
}
