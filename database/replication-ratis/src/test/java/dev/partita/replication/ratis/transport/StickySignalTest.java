package dev.partita.replication.ratis.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StickySignalTest {
  @Test
  void signalsBeforeTheWaitEndExactlyOneWait() throws InterruptedException {
    StickySignal signal = new StickySignal();
    signal.signal();
    signal.signal();
    assertTrue(signal.await(1, TimeUnit.SECONDS));
    assertFalse(signal.await(1, TimeUnit.MILLISECONDS));
  }
}
