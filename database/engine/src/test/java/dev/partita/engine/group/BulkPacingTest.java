package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BulkPacingTest extends TransactionEvaluation {
  private final List<Outcome> outcomes = new ArrayList<>();

  private void loadAndBackfill() {
    submit(new GroupCommand.ApplyItems(List.of(item("loaded", COUNT)), 1, outcomes::add));
    submit(new GroupCommand.RefreshItems(PARTITION, TABLE, 1, List.of(key("a")), 1, outcomes::add));
    run();
  }

  @Test
  void bulkWorkWaitsForAFlushWhileClientsWrite() {
    List<Runnable> waiting = new ArrayList<>();
    store.simulateFlush(waiting::add);
    put("a", "before");
    loadAndBackfill();
    put("a", "during");
    assertEquals(List.of(), outcomes);
    assertEquals(1, waiting.size(), "one wait for the whole batch");
    waiting.forEach(Runnable::run);
    assertEquals(2, outcomes.size());

    clock.advance(Duration.ofSeconds(2));
    loadAndBackfill();
    assertEquals(4, outcomes.size());
  }

  @Test
  void aMoveIsPacedOnlyDuringItsScan() {
    assertTrue(CommandCost.isBulk(chunk(false)));
    assertFalse(CommandCost.isBulk(chunk(true)));
  }

  private static GroupCommand chunk(boolean hasChanges) {
    MoveReply.Chunk chunk = new MoveReply.Chunk(1, 0, List.of(), hasChanges, null, 0, 0, 0);
    return new GroupCommand.Move(TABLE, new MoveStep.Import(PARTITION, chunk), _ -> {});
  }
}
