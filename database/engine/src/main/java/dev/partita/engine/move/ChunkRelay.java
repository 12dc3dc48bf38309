package dev.partita.engine.move;

import dev.partita.engine.group.Group;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.Groups;
import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.Outcome;

/** Executes the {@linkplain MoveStep.Relayed relayed steps} of moves. Does not block. */
public final class ChunkRelay {
  private ChunkRelay() {}

  /**
   * Submits a step to its group; a relayed one as an export, and an import into its target. The
   * records pass through this node, so it should be the one that leads {@code group}.
   */
  public static void submit(Groups groups, Group group, GroupCommand.Move command) {
    if (!(command.step() instanceof MoveStep.Relayed relayed)) {
      group.submit(command);
      return;
    }
    group.submit(
        new GroupCommand.Move(
            command.tableId(),
            relayed.export(),
            outcome -> {
              if (!(outcome instanceof Outcome.OfMove(MoveReply.Chunk chunk))) {
                command.callback().accept(outcome);
              } else if (relayed instanceof MoveStep.Forward(var export, var target)) {
                forward(groups.find(target), new MoveStep.Import(export.child(), chunk), command);
              } else {
                command.callback().accept(new Outcome.OfMove(offered(chunk)));
              }
            }));
  }

  private static void forward(Group target, MoveStep.Import step, GroupCommand.Move command) {
    target.submit(
        new GroupCommand.Move(
            command.tableId(),
            step,
            outcome ->
                command
                    .callback()
                    .accept(
                        outcome instanceof Outcome.OfMove(MoveReply.Received _)
                            ? outcome
                            : new Outcome.OfMove(new MoveReply.Undelivered(outcome)))));
  }

  private static MoveReply.Offered offered(MoveReply.Chunk chunk) {
    return new MoveReply.Offered(
        chunk.session(),
        chunk.number(),
        chunk.bytes(),
        chunk.hasChanges(),
        chunk.remaining(),
        chunk.changesLeft(),
        chunk.bytesCopied(),
        chunk.bytesTotal());
  }
}
