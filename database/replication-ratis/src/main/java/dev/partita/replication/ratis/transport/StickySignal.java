package dev.partita.replication.ratis.transport;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/**
 * A signal for one waiting thread that stays set until that thread has seen it. The base class
 * drops a signal that arrives just before the wait, which delays an entry until the next heartbeat.
 */
final class StickySignal extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);

  StickySignal() {
    super("appender");
  }

  @Override
  public void await() throws InterruptedException {
    signals.acquire();
    signals.drainPermits();
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean isSet = signals.tryAcquire(time, unit);
    signals.drainPermits();
    return isSet;
  }

  @Override
  public void signal() {
    signals.release();
  }
}
