package dev.partita.storage.heap;

import dev.partita.storage.Snapshot;
import java.util.Set;

/** Contents that do not change. */
final class HeapSnapshot extends HeapReader implements Snapshot {
  private final Set<HeapSnapshot> open;

  /** The snapshot is a member of {@code open} until it is closed. */
  static HeapSnapshot open(HeapBudget budget, Contents contents, Set<HeapSnapshot> open) {
    HeapSnapshot snapshot = budget.add(new HeapSnapshot(budget, contents, open));
    open.add(snapshot);
    return snapshot;
  }

  private HeapSnapshot(HeapBudget budget, Contents contents, Set<HeapSnapshot> open) {
    super(budget, contents);
    this.open = open;
  }

  @Override
  public void close() {
    open.remove(this);
    release();
  }
}
