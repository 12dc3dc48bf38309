package dev.partita.engine.simulation;

import dev.partita.engine.group.MemoryStore;
import dev.partita.replication.LogEntry;
import dev.partita.replication.LogPosition;
import dev.partita.storage.WriteSet;
import java.util.function.Consumer;

/** What a replication group keeps when the node crashes: its store and the position of its log. */
class SimulatedDisk {
  private final MemoryStore store = new MemoryStore();
  private LogPosition position = LogPosition.START;
  private int duplicates;
  private Consumer<WriteSet> follower = _ -> {};

  final MemoryStore store() {
    return store;
  }

  final LogPosition position() {
    return position;
  }

  /** How many entries were offered again. */
  final int duplicates() {
    return duplicates;
  }

  /** From now on {@code taken} gets what each entry has changed, and nobody else does. */
  final void whenApplied(Consumer<WriteSet> taken) {
    follower = taken;
  }

  /** Applies an entry that follows the last one; drops any other whole. */
  final boolean apply(LogEntry entry) {
    if (entry.batchNumber() != position.batchNumber() + 1) {
      if (entry.batchNumber() <= position.batchNumber()) {
        duplicates++;
        duplicate(entry);
      }
      return false;
    }
    store.apply(entry.writeSet());
    position = entry.position();
    follower.accept(entry.writeSet());
    return true;
  }

  /** Called with an entry that was applied before: it is recognised and dropped. */
  void duplicate(LogEntry entry) {}
}
