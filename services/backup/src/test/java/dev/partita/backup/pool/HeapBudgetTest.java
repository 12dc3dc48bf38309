package dev.partita.backup.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class HeapBudgetTest {
  private final HeapBudget budget = new HeapBudget(2);

  @Test
  void smallStepsRunBesideLargeOnesAndAnotherLargeOneWaits() throws Exception {
    for (int small = 0; small < 48; small++) {
      budget.reserve().shrinkTo(1_000);
    }
    HeapBudget.Share large = budget.reserve();
    large.shrinkTo(12 << 20);
    budget.reserve();

    FutureTask<HeapBudget.Share> third = new FutureTask<>(budget::reserve);
    Thread thread = Thread.ofPlatform().daemon().start(third);
    while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
      Thread.sleep(1);
    }
    assertEquals(Thread.State.WAITING, thread.getState());

    large.close();
    third.get().close();
  }
}
