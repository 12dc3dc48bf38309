package dev.partita.engine.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.Handover;
import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.metadata.PartitionMove;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.metadata.TableDescriptor;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The move of a partition to the other group of a region, one step at a time. */
final class SteppedMove {
  /** A record or two. */
  private static final int CHUNK_BYTES = 200;

  final PartitionMove plan;
  private final MemoryRegion region;
  private MoveReply.Received received = MoveReply.Received.NOTHING;
  private @Nullable Handover handover;

  SteppedMove(MemoryRegion region, int place) {
    PartitionPlacement parent = region.table().partitions().get(place);
    this.region = region;
    this.plan =
        new PartitionMove(
            parent.partition(),
            parent.group(),
            region.node.newPartitions(1),
            new ReplicationGroupId(3 - parent.group().value()),
            PartitionMove.Stage.MOVING);
    region.node.put(region.table().withMap(region.table().partitionMap().withMove(plan)));
    MoveStep receive = new MoveStep.Receive(plan.child(), region.table().range(place));
    assertEquals(new Outcome.OfMove(received), send(plan.target(), receive));
  }

  private Outcome send(ReplicationGroupId group, MoveStep step) {
    int tableId = region.table().tableId();
    return region.submit(group, callback -> new GroupCommand.Move(tableId, step, callback));
  }

  /** Carries one chunk; returns whether the target has everything. */
  boolean copy() {
    Outcome exported =
        send(
            plan.source(),
            new MoveStep.Export(
                plan.parent(),
                plan.child(),
                received.session(),
                received.chunks(),
                CHUNK_BYTES,
                /* freezes= */ false));
    if (!(exported instanceof Outcome.OfMove(MoveReply.Chunk chunk))) {
      assertEquals(new Outcome.OfMove(new MoveReply.SessionLost()), exported);
      received = MoveReply.Received.NOTHING;
      return false;
    }
    if (!chunk.isSkipped()) {
      Outcome imported = send(plan.target(), new MoveStep.Import(plan.child(), chunk));
      received =
          assertInstanceOf(
              MoveReply.Received.class, assertInstanceOf(Outcome.OfMove.class, imported).reply());
    }
    return chunk.remaining() == MoveReply.Remaining.NOTHING;
  }

  /** Returns false if the source is not ready. */
  boolean seal() {
    Outcome outcome = send(plan.source(), new MoveStep.Seal(plan.parent(), plan.child(), received));
    if (outcome instanceof Outcome.OfMove(MoveReply.Sealed sealed)) {
      handover = sealed.handover();
      return true;
    }
    assertInstanceOf(Outcome.NotReady.class, outcome);
    return false;
  }

  void copyAndSeal() {
    for (int chunks = 0; !copy(); chunks++) {
      assertTrue(chunks < 1_000, "the copy does not end");
    }
    assertTrue(seal());
  }

  /** Activates the target, stores the map and clears the source. */
  void finish() {
    MoveStep activate = new MoveStep.Activate(plan.child(), Objects.requireNonNull(handover));
    assertInstanceOf(Outcome.Applied.class, send(plan.target(), activate));
    TableDescriptor table = region.table();
    region.node.put(
        table.withMap(
            table
                .partitionMap()
                .moved(plan, region.node.clock.wallMillis(), 0)
                .withoutMove(plan.child())));
    assertInstanceOf(Outcome.Applied.class, send(plan.source(), new MoveStep.Clear(plan.parent())));
  }
}
