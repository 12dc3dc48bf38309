package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.partita.engine.item.ItemKeys;
import dev.partita.engine.metadata.DerivedData;
import dev.partita.engine.metadata.MemoryNode;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.AttributeValue.NumberValue;
import dev.partita.model.AttributeValue.StringValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import dev.partita.replication.AppendOutcome;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a writer waits for the rounds of other groups, and when it lets them continue. */
class WriterTurnsTest {
  private final ArrayDeque<Runnable> steps = new ArrayDeque<>();
  private final MemoryNode node = new MemoryNode(1, steps::add);
  private final MemoryLog log = node.logs.getFirst();
  private final TableDescriptor table = node.create("table", 1, DerivedData.NONE);
  private final List<Outcome> outcomes = new ArrayList<>();

  private void run() {
    for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
      step.run();
    }
  }

  private void put(int callers) {
    Item item =
        Item.of(Map.of("p", new StringValue("a"), "c", NumberValue.of(DecimalNumber.of(0))));
    for (int caller = 0; caller < callers; caller++) {
      node.router()
          .write(table, ItemKeys.ofItem(table, item), TestWrites.put(item), 1, outcomes::add);
    }
  }

  /** Completes a round of three writes, during which {@code latecomers} more arrive. */
  private void completeRound(int latecomers) {
    run();
    log.hold();
    put(3);
    run();
    put(latecomers);
    log.release(null);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void writesThatArriveWhileItWaitsJoinTheEntryWhoseOutcomeEndsTheTurn(boolean isApplied) {
    completeRound(1);
    int entries = log.entries();
    log.awaitedTurn = () -> put(5);
    run();
    assertTrue(log.hasTurn);

    log.release(isApplied ? null : new AppendOutcome.Unknown());
    run();
    assertFalse(log.hasTurn);
    assertEquals(3 + 1 + 5, outcomes.size());
    assertEquals(entries + 1, log.entries());
  }

  @Test
  void aLoneCallerWaitsForNoTurnEvenWithSeveralWrites() {
    log.awaitedTurn = () -> fail("waited");
    completeRound(0);
    log.flow();
    put(3);
    run();
    assertEquals(6, outcomes.size());
  }

  @Test
  void aDeposedWriterRedirectsWithoutATurn() {
    completeRound(1);
    log.awaitedTurn = () -> fail("waited");
    log.follow("other");
    run();
    assertEquals(4, outcomes.size());
    assertEquals(new Outcome.NotLeader("other"), outcomes.getLast());
  }

  @Test
  void aCallerWaitsForNoTurnOnceTheOthersHaveLeft() {
    completeRound(1);
    log.flow();
    run();
    node.clock.advance(Duration.ofSeconds(1));
    log.awaitedTurn = () -> fail("waited");
    put(1);
    run();
    assertEquals(5, outcomes.size());
  }
}
