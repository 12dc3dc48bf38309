package dev.partita.engine.fake;

import dev.partita.base.Clock;
import java.time.Duration;

/** Like {@link SettableClock}, for one thread and steps of less than a millisecond. */
public final class NanoClock implements Clock {
  private long nanos;

  @Override
  public long wallMillis() {
    return SettableClock.START + nanos / 1_000_000;
  }

  @Override
  public long monotonicNanos() {
    return nanos;
  }

  /** Lets time pass. */
  public void advance(Duration by) {
    nanos += by.toNanos();
  }
}
