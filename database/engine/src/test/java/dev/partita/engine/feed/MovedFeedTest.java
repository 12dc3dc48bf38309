package dev.partita.engine.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.HybridLogicalClock;
import dev.partita.engine.TestParts;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.model.Item;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The feed of a table whose partition moves to a group with a slower clock. */
class MovedFeedTest {
  private static final int KEY = 0;

  private final MemoryRegion region = new MemoryRegion(0);

  private SteppedMove move() {
    return new SteppedMove(region, region.table().partitions().indexOf(region.placement(KEY)));
  }

  /** Leaves all partitions in the group of {@link #KEY}, so that closing asks no other. */
  @BeforeEach
  void gather() {
    SteppedMove other =
        new SteppedMove(region, 1 - region.table().partitions().indexOf(region.placement(KEY)));
    other.copyAndSeal();
    other.finish();
  }

  private long future() {
    return HybridLogicalClock.endOf(region.node.clock.wallMillis() + 400);
  }

  @Test
  void aTimeClosedDuringTheCopyHoldsInTheTarget() throws IOException {
    SteppedMove move = move();
    long closed = region.feed().close(future()).closed();
    move.copyAndSeal();
    move.finish();
    region.node.restart();

    region.put(KEY, "later");

    assertTrue(region.archived().getLast().writeTime() > closed);
  }

  /** The source's clock no longer binds the range, and the map does not name the target yet. */
  @Test
  void timeIsNotClosedBetweenTheSealAndTheNewMap() throws IOException {
    SteppedMove move = move();
    move.copyAndSeal();
    TableFeed impatient = feed(Duration.ZERO);

    assertThrows(IOException.class, () -> impatient.close(future()));
    assertThrows(IOException.class, () -> impatient.changes(MemoryRegion.ARCHIVE));

    move.finish();
    long closed = impatient.close(future()).closed();
    region.put(KEY, "later");
    assertTrue(region.archived().getLast().writeTime() > closed);
  }

  @Test
  void aScanWaitsForTheNewMap() throws IOException {
    region.put(KEY, "value");
    SteppedMove move = move();
    move.copyAndSeal();
    TableFeed feed = feed(Duration.ofHours(1));
    byte[] from = region.storageKey(KEY);
    assertThrows(IOException.class, () -> feed(Duration.ZERO).scan(from));
    List<PartitionId> planned = new ArrayList<>();

    TableFeed.Page page =
        feed.replanning(() -> {
          if (!planned.isEmpty()) {
            move.finish();
          }
          planned.add(region.placement(KEY).partition());
          return feed(Duration.ZERO).scan(from);
        });

    assertEquals(List.of(move.plan.parent(), move.plan.child()), planned);
    assertEquals(List.of(MemoryRegion.item(KEY, "value")), page.items());
  }

  @Test
  void aSubscriberGetsEachChangeOnceAndInOrderThroughTenMoves() throws IOException {
    long since = region.feed().changes(MemoryRegion.ARCHIVE).since();
    List<@Nullable Item> written = new ArrayList<>();
    List<@Nullable Item> read = new ArrayList<>();
    for (int moves = 1; moves <= 10; moves++) {
      SteppedMove move = move();
      written.add(region.put(KEY, "before" + moves).item());
      move.copy();
      written.add(region.put(KEY, "during" + moves).item());
      ChangeReader reader = region.feed().changes(MemoryRegion.ARCHIVE);
      move.copyAndSeal();
      move.finish();
      assertEquals(since, reader.since());
      if (moves % 5 == 0) {
        for (List<ChangeRecord> page = reader.next(); page != null; page = reader.next()) {
          page.forEach(change -> read.add(change.newImage()));
        }
        reader.confirm();
      }
    }

    assertEquals(written, read);
    assertEquals(List.of(), region.archived());
  }

  private TableFeed feed(Duration patience) {
    MemoryNode node = region.node;
    return new TableFeed(
        node.catalog(),
        node.groups(),
        TestParts.controlPlane(node.catalog(), node.groups(), node.scheduler),
        region.table(),
        patience);
  }
}
