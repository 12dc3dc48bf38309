package dev.partita.engine.group;

import dev.partita.engine.group.GroupCommand.ApplyIndexRows;
import dev.partita.engine.group.GroupCommand.ApplyItems;
import dev.partita.engine.group.GroupCommand.ControlCommand;
import dev.partita.engine.group.GroupCommand.DataCommand;
import dev.partita.engine.group.GroupCommand.MergeItems;
import dev.partita.engine.group.GroupCommand.RefreshItems;
import dev.partita.engine.group.GroupCommand.WriteItem;
import dev.partita.engine.group.TransactionCommand.PrepareTransaction;
import dev.partita.engine.group.TransactionCommand.TransactWrite;
import java.util.List;

/** What scheduling needs to know of a command. */
final class CommandCost {
  /** The {@link #callerShare} of a whole request. A full batch counts as five. */
  static final int WHOLE_CALLER = 5;

  private static final int BYTES_PER_UNIT = 4 << 10;
  private static final int COPIED_BYTES_PER_UNIT = 512;

  private CommandCost() {}

  /** The estimated work, where a write of one small item is 1. */
  static int units(GroupCommand command) {
    int items =
        switch (command) {
          case WriteItem _ -> 1;
          case TransactWrite write -> write.items().size();
          case PrepareTransaction prepare -> prepare.items().size();
          case TransactionCommand _ -> 1;
          case ApplyIndexRows rows -> rows.rows().size();
          case RefreshItems refresh -> refresh.keys().size();
          case ApplyItems load -> load.items().size();
          case MergeItems merge -> merge.writes().size();
          case ControlCommand _ -> command.queuedBytes() / COPIED_BYTES_PER_UNIT;
        };
    return Math.max(1, items) + command.queuedBytes() / BYTES_PER_UNIT;
  }

  /**
   * Whether no client waits for it, and other commands of its table may overtake it: backfills,
   * loads and expiry check the schema and the item when they are evaluated.
   */
  static boolean isBackground(GroupCommand command) {
    return command instanceof WriteItem write
        ? write.write() instanceof ItemWrite.Expire
        : command instanceof RefreshItems || command instanceof ApplyItems;
  }

  /**
   * Whether it is a chunk of a backfill, load or move. Its sender limits the chunks in flight, so a
   * late answer slows it down. A move's later changes are exempt: writes may be frozen for them.
   */
  static boolean isBulk(GroupCommand command) {
    return command instanceof RefreshItems
        || command instanceof ApplyItems
        || (command instanceof GroupCommand.Move move
            && move.step() instanceof MoveStep.Import copy
            && !copy.chunk().hasChanges());
  }

  /**
   * How many fifths of a caller the command counts as. Admission control refuses only commands with
   * a share: those that begin a client's write.
   */
  static int callerShare(GroupCommand command) {
    if (command instanceof WriteItem write) {
      return isBackground(write) ? 0 : write.callback().isWholeRequest() ? WHOLE_CALLER : 1;
    }
    return command instanceof TransactWrite || command instanceof PrepareTransaction
        ? WHOLE_CALLER
        : 0;
  }

  /** The storage keys of all items that its evaluation may read. */
  static List<byte[]> keysRead(DataCommand command) {
    if (command instanceof ApplyItems load) {
      return load.items().stream().map(TransactionItem::key).toList();
    }
    if (command instanceof MergeItems merge) {
      return merge.writes().stream().map(write -> write.write().key()).toList();
    }
    return command.keys();
  }
}
