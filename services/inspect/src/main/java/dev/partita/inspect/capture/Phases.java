package dev.partita.inspect.capture;

import dev.partita.inspect.traffic.Count;
import org.jspecify.annotations.Nullable;

/**
 * Tells the set-up and the clean-up of a table from its use. Puts are a set-up until an item is
 * read or updated, and again after a delete. A scan is a clean-up if it is followed by as many
 * deletes as it returned items. Not thread-safe.
 */
final class Phases {
  /** The puts outside any set-up. */
  long puts;

  /** The puts of all set-ups but the first. */
  long refills;

  private Phase phase = Phase.FIRST_SET_UP;
  private @Nullable PatternTally scan;
  private long found;
  private long deleted;

  private enum Phase {
    FIRST_SET_UP,
    USE,
    LATER_SET_UP
  }

  void read(PatternTally pattern, boolean isScan, long itemsRead, long itemsReturned) {
    // A clean-up may scan for several kinds of item, and find none of the last.
    if ((isScan ? itemsReturned : itemsRead) > 0) {
      phase = Phase.USE;
    }
    if (isScan && itemsReturned > 0) {
      if (!pattern.equals(scan) || deleted >= found) {
        scan = pattern;
        found = 0;
        deleted = 0;
      }
      found += itemsReturned;
    }
  }

  void wrote(Access access) {
    if (access.isDelete()) {
      deleted++;
      phase = Phase.LATER_SET_UP;
      // More deletes show that their keys did not come from the scan.
      if (scan != null && (deleted == found || deleted == found + 1)) {
        scan.add(Count.CLEANED_ITEMS, deleted == found ? found : -found);
      }
    } else if (access.isPut()) {
      scan = null;
      puts += phase == Phase.USE ? 1 : 0;
      refills += phase == Phase.LATER_SET_UP ? 1 : 0;
    } else if (access.update() != null) {
      scan = null;
      phase = Phase.USE;
    }
  }
}
