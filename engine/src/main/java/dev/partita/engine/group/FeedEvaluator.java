package dev.partita.engine.group;

import dev.partita.base.HybridLogicalClock;
import dev.partita.storage.format.ItemKeyFormat;

/** Evaluates the commands of the partition feed's subscribers. */
final class FeedEvaluator {
  private final GroupState state;
  private final HybridLogicalClock clock;

  FeedEvaluator(GroupState state, HybridLogicalClock clock) {
    this.state = state;
    this.clock = clock;
  }

  Outcome close(GroupCommand.CloseTime command, Batch batch) {
    clock.observe(command.observed());
    long now = clock.next();
    long closed = now;
    // A transaction commits after all its prepare times, but possibly before now.
    for (PreparedTransaction held : state.transactions.held.values()) {
      if (held.items().stream()
          .anyMatch(item -> ItemKeyFormat.tableId(item.key()) == command.tableId())) {
        closed = Math.min(closed, held.preparedTime());
      }
    }
    // The next leader's clock starts from the last log entry.
    batch.needsEntry = true;
    return new Outcome.TimeClosed(closed, now);
  }

  Outcome confirm(GroupCommand.ConfirmChanges command, Batch batch) {
    for (GroupCommand.ConfirmChanges.Position position : command.positions()) {
      PartitionState partition = state.find(position.partition());
      if (partition != null) {
        long sequence = Math.min(position.sequence(), partition.counters.lastSequence());
        PartitionEvaluator.changeLog(
            partition, partition.changeLog.confirm(command.subscription(), sequence), batch);
        batch.announce(partition);
      }
    }
    return new Outcome.Applied(null, null);
  }
}
