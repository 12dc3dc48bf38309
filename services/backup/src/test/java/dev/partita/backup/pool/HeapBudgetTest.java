package dev.partita.backup.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class HeapBudgetTest {
  private static final long TWO_STEPS = 45 << 20;

  private final AtomicLong limit = new AtomicLong(TWO_STEPS);
  private final HeapBudget budget = new HeapBudget(limit::get);

  @Test
  void smallStepsRunBesideLargeOnesAndAnotherLargeOneWaits() throws Exception {
    for (int small = 0; small < 48; small++) {
      budget.reserve().shrinkTo(1_000);
    }
    HeapBudget.Share large = budget.reserve();
    large.shrinkTo(12 << 20);
    budget.reserve();

    FutureTask<HeapBudget.Share> third = waiting(budget::reserve);
    large.close();
    third.get().close();
  }

  @Test
  void maintenanceLeavesAStepToUploads() throws Exception {
    HeapBudget.Share scan = budget.reserveForMaintenance();
    FutureTask<HeapBudget.Share> next = waiting(budget::reserveForMaintenance);
    budget.reserve();
    scan.close();
    next.get().close();
  }

  @Test
  void aLoweredLimitStillHasRoomForAnUploadBesideAScan() throws Exception {
    limit.set(2 * TWO_STEPS);
    HeapBudget.Share first = budget.reserveForMaintenance();
    HeapBudget.Share second = budget.reserveForMaintenance();
    limit.set(0);
    FutureTask<HeapBudget.Share> upload = waiting(budget::reserve);
    first.close();
    upload.get().close();

    FutureTask<HeapBudget.Share> nextScan = waiting(budget::reserveForMaintenance);
    second.close();
    nextScan.get().close();
  }

  private static FutureTask<HeapBudget.Share> waiting(Callable<HeapBudget.Share> reservation)
      throws InterruptedException {
    FutureTask<HeapBudget.Share> task = new FutureTask<>(reservation);
    Thread thread = Thread.ofPlatform().daemon().start(task);
    while (thread.isAlive() && thread.getState() != Thread.State.WAITING) {
      Thread.sleep(1);
    }
    assertEquals(Thread.State.WAITING, thread.getState());
    return task;
  }
}
