package dev.partita.cli.transfer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The batches that are being written. No two of them share a key, so the records of a key are
 * written in the order of the file. Thread-safe.
 */
final class BatchWindow {
  private final int batchesMax;
  private final List<Set<ItemKey>> batches = new ArrayList<>();

  BatchWindow(int batchesMax) {
    this.batchesMax = batchesMax;
  }

  /** Waits until there is room, and until the earlier batches with one of these keys have left. */
  synchronized void enter(Set<ItemKey> keys) throws InterruptedException {
    while (batches.size() == batchesMax
        || !batches.stream().allMatch(other -> Collections.disjoint(other, keys))) {
      wait();
    }
    batches.add(keys);
  }

  synchronized void leave(Set<ItemKey> keys) {
    batches.remove(keys);
    notifyAll();
  }
}
