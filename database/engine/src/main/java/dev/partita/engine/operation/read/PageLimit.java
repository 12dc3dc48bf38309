package dev.partita.engine.operation.read;

import dev.partita.engine.group.PagePart;
import dev.partita.engine.group.PageRequest;
import org.jspecify.annotations.Nullable;

/**
 * Where a page of Query or Scan ends: after Limit items, or after the item that brings the items
 * read (before any filter) above 1 MB. Earlier if its filter takes long.
 *
 * <p>Source: AWS, "Paginating table query results".
 */
public final class PageLimit {
  private static final long PAGE_BYTES_MAX = 1 << 20;

  /** How much the filters of a page may look through: other reads wait meanwhile. */
  private static final long FILTER_BYTES_MAX = 16L << 20;

  /** Items that are fetched for rows of an index may be much larger than these. */
  private static final long FETCHED_BYTES_MAX = 4L << 20;

  private final int itemsMax;
  private int items;
  private long bytes;
  private long fetchedBytes;
  private long filterBytes;
  private boolean hasBegun;

  public PageLimit(@Nullable Integer limit) {
    this.itemsMax = limit == null ? Integer.MAX_VALUE : limit;
  }

  /** What is left for the next part. */
  PageRequest.Bounds bounds() {
    return new PageRequest.Bounds(
        itemsMax - items,
        PAGE_BYTES_MAX - bytes,
        FETCHED_BYTES_MAX - fetchedBytes,
        FILTER_BYTES_MAX - filterBytes);
  }

  /** Counts a part that was read. */
  void add(PagePart part) {
    hasBegun = true;
    items += part.scannedCount();
    bytes += part.scannedBytes();
    fetchedBytes += part.fetchedBytes();
    filterBytes += part.filterBytes();
  }

  /** Whether a part was read. */
  boolean hasBegun() {
    return hasBegun;
  }

  /** Items read, before the filter. */
  int scannedCount() {
    return items;
  }
}
