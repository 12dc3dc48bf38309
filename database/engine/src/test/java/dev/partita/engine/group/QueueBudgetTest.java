package dev.partita.engine.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Clock;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

class QueueBudgetTest {
  private static final int ITEM_BYTES = 400 << 10;

  private final QueueBudget budget = new QueueBudget(10L * ITEM_BYTES);
  private final CommandQueue busy = new CommandQueue(64 << 20, budget, Clock.SYSTEM);
  private final CommandQueue other = new CommandQueue(64 << 20, budget, Clock.SYSTEM);

  private static GroupCommand write() {
    return new GroupCommand.WriteItem(
        new PartitionId(1), 1, 1, new byte[16], TestWrites.DELETE, ITEM_BYTES, _ -> {});
  }

  private static int fill(CommandQueue queue) {
    int count = 0;
    while (queue.offer(write())) {
      count++;
    }
    return count;
  }

  @Test
  void aBusyGroupLeavesOthersTheirReserveAndReturnsWhatItTook() {
    assertEquals(11, fill(busy));
    assertTrue(other.offer(write()));
    assertFalse(other.offer(write()));
    busy.take(new ArrayDeque<>(), Integer.MAX_VALUE, Long.MAX_VALUE);
    assertEquals(10, fill(other));
  }
}
