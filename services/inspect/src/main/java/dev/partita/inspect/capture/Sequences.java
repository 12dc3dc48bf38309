package dev.partita.inspect.capture;

/**
 * Notices what consecutive requests do together: runs of GetItems, and puts of items that were just
 * read. It cannot tell callers apart. Not thread-safe.
 */
final class Sequences {
  static final int BYTES = 4_000;

  private static final int READS = 256;
  private static final long READ_AGE_MILLIS_MAX = 10_000;
  private static final long PAUSE_MILLIS_MAX = 1_000;

  /** A run counts from this many different items, or from half as many GetItems after a page. */
  private static final int RUN_ITEMS = 10;

  private final int[] readItems = new int[READS];
  private final long[] readMillis = new long[READS];
  private final int[] runItems = new int[RUN_ITEMS];
  private int different;
  private int uncounted;
  private boolean followsPage;
  private boolean isRun;
  private long lastMillis;

  /** Returns how many GetItems this one shows to be part of a run. */
  int get(int identity, boolean isFound, long millis) {
    if (isFound) {
      readItems[slot(identity)] = identity;
      readMillis[slot(identity)] = millis;
    }
    if (millis - lastMillis > PAUSE_MILLIS_MAX) {
      other(/* itemsReturned= */ 0, millis);
    }
    lastMillis = millis;
    uncounted++;
    if (!isRun) {
      int place = 0;
      while (place < different && runItems[place] != identity) {
        place++;
      }
      runItems[place] = identity;
      different = Math.max(different, place + 1);
      isRun = different == RUN_ITEMS || (followsPage && uncounted >= RUN_ITEMS / 2);
    }
    int counted = isRun ? uncounted : 0;
    uncounted -= counted;
    return counted;
  }

  /** Any other request ends a run. */
  void other(int itemsReturned, long millis) {
    different = 0;
    uncounted = 0;
    isRun = false;
    followsPage = itemsReturned >= RUN_ITEMS / 2;
    lastMillis = millis;
  }

  /** Returns whether the item was read just before this write. */
  boolean write(int identity, long millis) {
    int slot = slot(identity);
    boolean wasRead =
        readItems[slot] == identity && millis - readMillis[slot] <= READ_AGE_MILLIS_MAX;
    if (wasRead) {
      readMillis[slot] = 0;
    }
    return wasRead;
  }

  private static int slot(int identity) {
    return Math.floorMod(identity ^ (identity >>> 16), READS);
  }
}
