package dev.partita.engine.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.IndexRowWrite;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.model.api.IndexStatus;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.Direction;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The marks that keep a global index from taking rows twice, through moves of both sides. */
class MovedIndexMarksTest {
  private static final Duration UNTIL_PRUNED = Duration.ofSeconds(130);

  private final MovingNode node = new MovingNode();

  @BeforeEach
  void createTable() {
    node.moves.setBytesPerSecond(PartitionMoves.BYTES_PER_SECOND_DEFAULT);
    node.create(null);
    node.addIndex();
    node.runUntil(() -> node.index().status() == IndexStatus.ACTIVE);
    node.fill(10);
  }

  private PartitionPlacement index() {
    return node.index().partitionMap().partitions().getFirst();
  }

  private void moveTable() {
    node.start();
    assertEquals(MoveEnding.Result.COMPLETED, node.finish().result());
    node.fill(10);
  }

  private int marks() {
    int count = 0;
    try (Cursor marks =
        node.store(index().group())
            .cursor(ColumnFamily.META, new byte[] {'m'}, new byte[] {'n'}, Direction.FORWARD)) {
      for (; marks.isValid(); marks.next()) {
        count++;
      }
    }
    return count;
  }

  /** A deposed leader of a source repeats its first chunk, which would delete a present row. */
  private void repeatFirstChunk(PartitionId source) {
    byte[] key = node.items(node.index().partitionMap()).keySet().iterator().next().array();
    List<IndexRowWrite> rows =
        List.of(new IndexRowWrite(1, key, null, IndexRowWrite.UNKNOWN, IndexRowWrite.Cost.WRITE));
    int indexId = node.index().number();
    assertInstanceOf(
        Outcome.Applied.class,
        node.submit(
            index().group(),
            callback ->
                new GroupCommand.ApplyIndexRows(
                    index().partition(), indexId, source, 1, rows, 1, 1, callback)));
  }

  @Test
  void marksOfRetiredSourcesAreDroppedAndTheirRowsStayIgnored() {
    PartitionId oldest = node.first().partition();
    for (int moves = 0; moves < 5; moves++) {
      moveTable();
    }
    node.verify();
    assertEquals(6, marks());

    node.scheduler.advance(UNTIL_PRUNED);

    assertEquals(2, marks(), "the live source and the fence");
    node.start(node.index().partitionMap(), MovingNode.next(index().group()));
    assertEquals(MoveEnding.Result.COMPLETED, node.finish().result());
    node.restart();
    repeatFirstChunk(oldest);
    moveTable();
    node.verify();
  }

  /** The partition is older than the fence, and the index has no mark of it yet. */
  @Test
  void aLiveSourceThatHasSentNothingIsNotFencedOff() {
    node.split(0);
    node.start();
    node.runUntil(node::isAtRest);

    node.scheduler.advance(UNTIL_PRUNED);

    assertEquals(3, marks(), "two live sources and the fence");
    node.fill(100);
    node.verify();
  }

  /** The child of the move has a smaller id than those of the split, and becomes live later. */
  @Test
  void theChildOfALongMoveIsNotFencedOff() {
    node.split(0);
    node.startUntil(MovePhase.SEALING);
    node.split(1);

    node.scheduler.advance(UNTIL_PRUNED);

    assertEquals(MoveEnding.Result.COMPLETED, node.finish().result());
    node.fill(100);
    node.verify();
  }
}
