package dev.partita.dax.net;

import static dev.partita.dax.net.MemoryPool.ALLOWANCE_BYTES;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What ends a wait for memory. */
class MemoryPoolTest {
  private final MemoryPool pool = new MemoryPool(1000);
  private final MemoryPool.Account holder = pool.new Account();
  private final MemoryPool.Account oversized = pool.new Account();
  private final MemoryPool.Account waiter = pool.new Account();

  @BeforeEach
  void exhaust() {
    assertTrue(holder.tryReserve(ALLOWANCE_BYTES + 1000));
    assertTrue(oversized.tryReserve(ALLOWANCE_BYTES + 5000));
    assertTrue(waiter.tryReserve(ALLOWANCE_BYTES));
    assertFalse(waiter.tryReserve(1));
  }

  @Test
  void aWaitEndsWhenEnoughIsFree() {
    CompletableFuture<Void> wait = waiter.whenAvailable(300);
    holder.reset(ALLOWANCE_BYTES + 701);
    assertFalse(wait.isDone());
    holder.reset(ALLOWANCE_BYTES + 700);
    assertTrue(wait.isDone());
    assertTrue(waiter.whenAvailable(300).isDone());
    assertTrue(waiter.tryReserve(300));
  }

  @Test
  void aWaitForMoreThanTheLimitEndsWhenNoAccountExceedsIt() {
    CompletableFuture<Void> wait = waiter.whenAvailable(2000);
    holder.reset(0);
    assertFalse(wait.isDone());
    oversized.reset(0);
    assertTrue(wait.isDone());
    assertTrue(waiter.tryReserve(2000));
  }

  @Test
  void theSmallerOfTwoWaitsOfAnAccountCounts() {
    CompletableFuture<Void> small = waiter.whenAvailable(100);
    CompletableFuture<Void> large = waiter.whenAvailable(900);
    holder.reset(ALLOWANCE_BYTES + 900);
    assertTrue(small.isDone() && large.isDone());
  }

  @Test
  void thePoolIsContendedUntilTheWaitingAccountIsReleased() {
    CompletableFuture<Void> wait = waiter.whenAvailable(1);
    assertTrue(pool.pollContended());
    assertTrue(pool.pollContended());
    waiter.reset(0);
    assertTrue(wait.isDone());
    assertFalse(pool.pollContended());
  }
}
