package dev.partita.dax.cache;

import dev.partita.base.Bytes;
import dev.partita.dax.codec.CborItem;

/**
 * The key of an item, or the parameters of a page. Comparable, so that colliding hashes cannot slow
 * a map down.
 */
public record CacheKey(String tableName, boolean isPage, Bytes bytes)
    implements Comparable<CacheKey> {
  private static final int OVERHEAD_BYTES = 160;

  /** The key of an item in canonical form. */
  public static CacheKey ofItem(Table table, CborItem item) {
    return new CacheKey(table.name(), false, table.keys().encode(item));
  }

  /** The estimated memory of this key and its node in a cache. */
  int heapBytes() {
    return OVERHEAD_BYTES + bytes.size();
  }

  @Override
  public int compareTo(CacheKey other) {
    int order = bytes.compareTo(other.bytes);
    order = order != 0 ? order : tableName.compareTo(other.tableName);
    return order != 0 ? order : Boolean.compare(isPage, other.isPage);
  }
}
