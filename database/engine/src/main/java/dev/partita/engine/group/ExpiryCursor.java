package dev.partita.engine.group;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import dev.partita.storage.StoreReader;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Walks the marks of expiry of a partition's items, the earliest first, as they were when the
 * cursor was opened.
 *
 * <p>Partitions that were split from one store their marks together. Marks of the same second are
 * in the order of the items, so a partition skips all marks of its siblings there in one leap.
 */
public final class ExpiryCursor implements AutoCloseable {
  /** The {@link Page#nextSecond} after the last mark. */
  public static final long END = Long.MAX_VALUE;

  /** Bounds the time that a page takes, however many marks the siblings have. */
  private static final int LEAPS_MAX = 1_000;

  private final PartitionId under;
  private final KeyRange range;
  private final Cursor cursor;

  ExpiryCursor(StoreReader store, PartitionDescriptor partition, long firstSecond) {
    this.under = partition.expiryMarks();
    this.range = partition.range();
    this.cursor =
        store.cursor(
            ColumnFamily.EXPIRY,
            GroupKeys.expiry(under, firstSecond, range.start().array()),
            GroupKeys.afterPartition(under),
            Direction.FORWARD);
  }

  /**
   * Some marks.
   *
   * @param nextSecond no further item of the partition expires before this second since 1970;
   *     {@link #END} if there is none
   */
  public record Page(List<ExpiringItem> items, long nextSecond) {}

  /**
   * The next marks that are not after {@code lastSecond}, at most {@code itemsMax}. There may be
   * more, even after an empty page: see {@link Page#nextSecond}.
   */
  public Page next(long lastSecond, int itemsMax) {
    List<ExpiringItem> items = new ArrayList<>();
    int leaps = 0;
    while (cursor.isValid()) {
      byte[] key = cursor.key();
      long second = GroupKeys.expirySecond(key);
      if (second > lastSecond || items.size() == itemsMax || leaps == LEAPS_MAX) {
        return new Page(items, second);
      }
      byte[] item = GroupKeys.expiringItem(key);
      if (range.contains(item)) {
        items.add(new ExpiringItem(second, item));
        cursor.next();
      } else {
        leaps++;
        leap(second, item);
      }
    }
    return new Page(items, END);
  }

  private void leap(long second, byte[] foreignItem) {
    byte[] start = range.start().array();
    boolean isBefore = Arrays.compareUnsigned(foreignItem, start) < 0;
    cursor.seek(GroupKeys.expiry(under, isBefore ? second : second + 1, start));
  }

  @Override
  public void close() {
    cursor.close();
  }
}
