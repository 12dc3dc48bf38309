package dev.partita.dax.cache;

import dev.partita.dax.codec.AttributeList;
import java.util.List;

/**
 * The complete reply to a GetItem, Query or Scan.
 *
 * @param lists the attribute lists that the reply uses; a client can ask for them for as long as
 *     they are referenced
 */
public record CachedReply(Table table, byte[] bytes, List<AttributeList> lists) {
  private static final int OVERHEAD_BYTES = 100;

  /** Counts the lists in full, although other replies may share them. */
  int heapBytes() {
    return OVERHEAD_BYTES + bytes.length + lists.stream().mapToInt(AttributeList::heapBytes).sum();
  }
}
