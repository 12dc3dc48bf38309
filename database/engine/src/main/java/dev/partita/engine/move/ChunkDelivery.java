package dev.partita.engine.move;

import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.membership.Membership;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.PartitionMove;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.List;
import java.util.function.Consumer;

/** Gets the chunks that the source of a move has offered to its target. */
record ChunkDelivery(MoveJob job) {
  /** Asks the target what it has, which also reserves the range. */
  void receive(Consumer<MoveReply.Received> next) {
    TableDescriptor table = job.parts.catalog().find(job.tableName);
    PartitionMap map = table == null ? null : table.map(job.mapId);
    int place = map == null ? -1 : map.placeOf(job.move.parent());
    if (map == null || place < 0) {
      job.abandon("the partition no longer exists");
      return;
    }
    job.send(
        job.move.target(),
        new MoveStep.Receive(job.move.child(), map.range(place)),
        outcome -> {
          if (outcome instanceof Outcome.OfMove(MoveReply.Received received)) {
            next.accept(received);
          } else {
            job.targetFailed(outcome);
          }
        });
  }

  /** Charges a chunk, and returns the milliseconds to wait before reading the next. */
  long charge(MoveReply.Offered chunk) {
    Membership membership = job.parts.catalog().membership();
    List<MoveLane> lanes =
        MoveLane.of(membership, job.move.source().value(), job.move.target().value());
    return job.parts.bandwidth().use(lanes, chunk.bytes());
  }

  /** Has the source forward a chunk, unless it is empty. */
  void deliver(
      MoveReply.Offered chunk,
      boolean freezes,
      MoveReply.Received before,
      Consumer<MoveReply.Received> next) {
    if (chunk.isSkipped()) {
      job.copied(chunk);
      next.accept(before);
      return;
    }
    PartitionMove move = job.move;
    MoveStep.Export again =
        new MoveStep.Export(
            move.parent(), move.child(), chunk.session(), chunk.number(), chunk.bytes(), freezes);
    job.send(
        move.source(),
        new MoveStep.Forward(again, move.target()),
        outcome -> {
          switch (outcome) {
            case Outcome.OfMove(MoveReply.Received received) -> {
              job.copied(chunk);
              next.accept(received);
            }
            case Outcome.OfMove(MoveReply.Undelivered(var cause)) -> job.targetFailed(cause);
            // The source's response also times out if the target is silent.
            case Outcome.Unknown _ -> job.targetFailed(outcome);
            default -> job.sourceFailed(outcome);
          }
        });
  }
}
