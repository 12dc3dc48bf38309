package dev.partita.engine.move;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.engine.globalindex.PropagationDelay;
import dev.partita.engine.group.GroupCommand;
import dev.partita.engine.group.MemoryLog;
import dev.partita.engine.group.MemoryStore;
import dev.partita.engine.group.MoveReply;
import dev.partita.engine.group.MoveStep;
import dev.partita.engine.group.Outcome;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.CatalogWriter;
import dev.partita.engine.metadata.PartitionMap;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.IndexStatus;
import dev.partita.model.api.StreamViewType;
import dev.partita.model.api.TableStatus;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.WriteSet;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class MoveFailureTest {
  private final MovingNode node = filled();

  private static MovingNode filled() {
    MovingNode node = new MovingNode();
    node.create(StreamViewType.KEYS_ONLY);
    node.fill(40);
    return node;
  }

  @Test
  void survivesACrashAfterAnyEntry() {
    int entries = 0;
    for (boolean isComplete = false; !isComplete; entries++) {
      MovingNode crashing = filled();
      MoveProgress move = crashing.start();
      crashing.entriesLeft = entries;
      crashing.runUntil(() -> crashing.entriesLeft == 0 || crashing.isAtRest());
      isComplete = crashing.isAtRest();

      crashing.restart();
      crashing.runUntil(crashing::isAtRest, crashing::writeAny);

      assertEquals(move.child(), crashing.first().partition());
      crashing.verify();
    }
    assertTrue(entries > 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void survivesALeaderChangeAtAnyStep(int role) {
    for (int steps = 0; steps < 36; steps++) {
      MoveProgress move = node.start();
      node.scheduler.runSteps(steps);
      MemoryLog log =
          List.of(node.metadataLog, node.log(move.source()), node.log(move.target())).get(role);
      log.follow(null);
      node.scheduler.runSteps(steps % 3);
      log.lead();
      node.runUntil(
          node::isAtRest,
          () -> {
            if (node.model.size() < 50) {
              node.writeAny();
            }
          });

      assertEquals(move.child(), node.first().partition());
      node.verify();
    }
  }

  @Test
  void aRestartWithAsyncDurabilityAbandonsTheCopy() {
    MoveProgress move = node.startUntil(MovePhase.CATCHING_UP);

    node.restart();
    node.moves.close();
    node.moves =
        new PartitionMoves(
            node.catalog, node.groups, node.controlPlane, node.scheduler, node.clock, false);
    MoveEnding ending = node.finish();

    assertTrue(ending.reason().contains("durability async"), ending.toString());
    assertEquals(move.partition(), node.first().partition());
    node.verify();
  }

  /** After a forced recovery of the metadata group, a partition id can be issued again. */
  @Test
  void theNoteOfAnotherPartitionsMoveIsNoSeal() {
    MoveProgress move = node.start();
    node.finish();
    PartitionId other = new PartitionId(move.partition().value() + 1);
    Function<MoveStep, Outcome> source =
        step -> node.submit(move.source(), done -> new GroupCommand.Move(move.mapId(), step, done));

    Outcome sealed =
        source.apply(new MoveStep.Seal(other, move.child(), MoveReply.Received.NOTHING));

    assertTrue(sealed instanceof Outcome.OfMove(MoveReply.Rejected _), sealed.toString());
    assertTrue(source.apply(new MoveStep.Abandon(other, move.child())) instanceof Outcome.Applied);
  }

  @Test
  void aNewMetadataLeaderContinuesTheCopy() {
    node.startUntil(MovePhase.SEALING);
    long copied = node.moves.bytesCopied();

    node.metadataLog.follow(null);
    node.metadataLog.lead();
    node.moves.holdAt(_ -> false);
    node.runUntil(node::isAtRest);

    assertEquals(1, node.moves.completedCount());
    assertEquals(copied, node.moves.bytesCopied());
  }

  @ParameterizedTest
  @EnumSource(names = {"COPYING", "CATCHING_UP", "SEALING"})
  void abandonsAFullTarget(MovePhase phase) {
    MoveProgress move = node.startUntil(phase);
    node.log(move.target()).setShortOfSpace(true);

    MoveEnding ending = node.finish();

    assertEquals(MoveEnding.Result.ABANDONED, ending.result());
    assertEquals("the disk of group %d is full".formatted(move.target().value()), ending.reason());
    assertEquals(move.partition(), node.first().partition());
    node.verify();
  }

  @Test
  void waitsForTheLeaderOfAFullReplica() {
    MoveProgress move = node.startUntil(MovePhase.COPYING);
    node.log(move.target()).follow(null);
    node.log(move.target()).setShortOfSpace(true);
    node.moves.holdAt(_ -> false);
    int[] steps = {0};
    node.runUntil(() -> steps[0]++ == 40);

    node.log(move.target()).setShortOfSpace(false);
    node.log(move.target()).lead();
    assertEquals(MoveEnding.Result.COMPLETED, node.finish().result());
    node.verify();
  }

  @Test
  void leavesAFullSourceAndActivatesAFullTarget() {
    node.log(node.first().group()).setShortOfSpace(true);
    MoveProgress move = node.startUntil(MovePhase.ACTIVATING);
    node.log(move.target()).setShortOfSpace(true);

    assertEquals(MoveEnding.Result.COMPLETED, node.finish().result());
    node.verify();
  }

  @Test
  void abandonsADeadTargetAndCleansItWhenItReturns() {
    MoveProgress dead = node.startUntil(MovePhase.SEALING);
    node.log(dead.target()).follow(null);
    node.moves.holdAt(_ -> false);
    node.runUntil(
        () -> node.moves.abandonedCount() == 1,
        () -> assertInstanceOf(Outcome.Applied.class, node.put(1, 1)));

    MoveProgress second = node.start(node.table().partitionMap(), MovingNode.next(dead.target()));
    node.runUntil(() -> node.moves.completedCount() == 1);
    assertEquals(MovePhase.ABANDONING, node.moves.progress().getFirst().phase());
    node.log(dead.target()).lead();
    node.finish();

    assertEquals(second.child(), node.first().partition());
    node.verify();
  }

  @Test
  void abandonsADamagedPartition() {
    MoveProgress move = node.startUntil(MovePhase.COPYING);
    WriteSet damage = new WriteSet();
    damage.put(ColumnFamily.ITEMS, node.key(5), new byte[40]);
    node.store(move.source()).apply(damage);
    node.moves.holdAt(_ -> false);

    node.runUntil(node::isAtRest);

    assertTrue(node.moves.endings().getLast().reason().startsWith("the partition is damaged"));
    assertEquals(0, node.store(move.target()).size(ColumnFamily.ITEMS));
  }

  @Test
  void abandonsACopyThatLacksAnItem() {
    MoveProgress move = node.startUntil(MovePhase.COPYING);
    WriteSet loss = new WriteSet();
    loss.delete(ColumnFamily.ITEMS, node.key(5));
    node.store(move.source()).apply(loss);
    node.moves.holdAt(_ -> false);

    node.runUntil(node::isAtRest);

    assertEquals("the copy has 39 items instead of 40", node.moves.endings().getLast().reason());
  }

  @Test
  void letsWritesResumeWhileAnIndexCannotCatchUp() {
    node.addIndex();
    node.runUntil(() -> node.index().status() == IndexStatus.ACTIVE);
    node.indexDelay = _ -> PropagationDelay.HELD;
    long[] acceptedMillis = {node.clock.passedMillis()};
    node.start();

    node.runUntil(
        node::isAtRest,
        () -> {
          long now = node.clock.passedMillis();
          assertTrue(now - acceptedMillis[0] < 1_000);
          if (now - acceptedMillis[0] >= 100 && node.put(1, 1) instanceof Outcome.Applied) {
            acceptedMillis[0] = now;
          }
        });

    assertTrue(node.moves.endings().getLast().reason().endsWith("did not settle"));
    node.indexDelay = PropagationDelay.NONE;
    node.verify();
  }

  @ParameterizedTest
  @EnumSource(names = {"COPYING", "CATCHING_UP", "SEALING"})
  void isCancelledBeforeTheSeal(MovePhase phase) {
    MoveProgress move = node.startUntil(phase);

    node.await(node.moves.cancel(MovingNode.TABLE, move.mapId(), move.partition()));

    assertEquals(MoveEnding.Result.CANCELLED, node.finish().result());
    assertEquals(move.partition(), node.first().partition());
    node.verify();
  }

  @Test
  void isCancelledWhileItWaitsForBandwidth() {
    node.moves.setBytesPerSecond(1);
    MoveProgress move = node.start();
    node.scheduler.advance(Duration.ofSeconds(5));
    long asked = node.clock.passedMillis();

    node.await(node.moves.cancel(MovingNode.TABLE, move.mapId(), move.partition()));

    assertTrue(node.clock.passedMillis() - asked < 1_000);
  }

  @Test
  void givesUpRatherThanTrackChangesWithoutLimit() {
    node.startUntil(MovePhase.SEALING);
    node.fill(20_000);

    assertEquals(
        "the partition is written faster than the move can copy it", node.finish().reason());
    assertEquals(node.model.size(), node.size(ColumnFamily.ITEMS));
  }

  @Test
  void isNotCancelledAfterTheSeal() {
    MoveProgress move = node.startUntil(MovePhase.ACTIVATING);

    assertThrows(
        MoveRejectedException.class,
        () -> node.await(node.moves.cancel(MovingNode.TABLE, move.mapId(), move.partition())));

    assertEquals(MoveEnding.Result.COMPLETED, node.finish().result());
    node.verify();
  }

  @ParameterizedTest
  @EnumSource(
      names = {"ABANDONING"},
      mode = EnumSource.Mode.EXCLUDE)
  void leavesNothingOfADeletedTable(MovePhase phase) {
    node.startUntil(phase);
    TableDescriptor deleting = node.table().withStatus(TableStatus.DELETING);
    new CatalogWriter(node.catalog).put(deleting, _ -> {});

    node.restart();
    node.runUntil(() -> node.catalog.find(MovingNode.TABLE) == null);

    for (ColumnFamily family :
        List.of(ColumnFamily.ITEMS, ColumnFamily.LOCAL_INDEX_ROWS, ColumnFamily.EXPIRY)) {
      assertEquals(0, node.size(family), family.name());
    }
  }

  @Test
  void leavesNothingOfADeletedIndex() {
    node.addIndex();
    node.runUntil(() -> node.index().status() == IndexStatus.ACTIVE);
    PartitionMap map = node.index().partitionMap();
    node.moves.holdAt(MovePhase.SEALING::equals);
    node.start(map, MovingNode.next(map.partitions().getFirst().group()));
    node.scheduler.advance(Duration.ofSeconds(5));

    node.change(_ ->
        node.table()
            .withDerived(
                node.table()
                    .derived()
                    .withPropagated(index -> index.withStatus(IndexStatus.DELETING, false))));
    node.runUntil(() -> node.table().derived().propagatedIndexes().isEmpty());

    assertEquals("index global is DELETING", node.moves.endings().getLast().reason());
    node.verify();
  }

  @Test
  void copiesAgainIfTheTargetLosesItsCopyAfterTheSeal() {
    MoveProgress move = node.startUntil(MovePhase.ACTIVATING);
    WriteSet loss = new WriteSet();
    for (ColumnFamily family : ColumnFamily.values()) {
      loss.deleteRange(family, new byte[] {0}, new byte[] {-1});
    }
    node.store(move.target()).apply(loss);
    node.restart();

    assertEquals(MoveEnding.Result.COMPLETED, node.finish().result());
    node.verify();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void findsTheChildIfTheCatalogGoesBackInTime(boolean keepsPlan) {
    MemoryStore withoutPlan = node.metadataStore.snapshot();
    MoveProgress move = node.start();
    MemoryStore withPlan = node.metadataStore.snapshot();
    node.finish();

    node.metadataStore = keepsPlan ? withPlan : withoutPlan;
    node.restart();
    node.runUntil(() -> node.isAtRest() && node.first().partition().equals(move.child()));

    node.verify();
  }
}
