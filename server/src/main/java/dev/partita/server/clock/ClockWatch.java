package dev.partita.server.clock;

import dev.partita.base.time.ClockRecord;
import dev.partita.base.time.ClockState;
import dev.partita.base.time.ConfirmedClock;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a node's clock every second, logs when it is doubted, and records it for the next start.
 * It has a thread of its own, because writing the record waits for the disk.
 */
public final class ClockWatch implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(ClockWatch.class);
  private static final long RECORD_AGE_MILLIS_MAX = 60_000;
  private static final long CLOSE_MILLIS_MAX = 10_000;

  private final ConfirmedClock clock;
  private final @Nullable ClockFile file;
  private final CountDownLatch closed = new CountDownLatch(1);
  private @Nullable Thread thread;
  private boolean wasIgnored;
  private boolean wasPaused;
  private boolean wasHeld;
  private volatile long recordedMillis;

  /**
   * Compares the clock with the record of the previous run.
   *
   * @param directory where the record is kept; null if there is no next run
   * @param hasPeers whether other nodes can replace a damaged record; see {@link ClusterClock}
   */
  public ClockWatch(ConfirmedClock clock, @Nullable Path directory, boolean hasPeers) {
    this.clock = clock;
    this.file = directory == null ? null : new ClockFile(directory);
    ClockRecord last = file == null ? null : file.read();
    if (last != null && !(hasPeers && last.equals(ClockRecord.LOST))) {
      clock.resume(last);
    }
    clock.recordWith(this::record);
  }

  /** Starts the thread. */
  public void start() {
    thread = Thread.ofPlatform().name("clock-watch").daemon(true).start(this::watch);
  }

  private void watch() {
    try {
      record();
      do {
        if (report(clock.state())
            || Math.abs(clock.toRecord().time() - recordedMillis) >= RECORD_AGE_MILLIS_MAX) {
          record();
        }
      } while (!closed.await(1, TimeUnit.SECONDS));
      record();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void record() {
    ClockRecord record = clock.toRecord();
    recordedMillis = record.time();
    if (file != null) {
      file.write(record);
    }
  }

  /** Logs what has changed; returns whether deletion has paused or resumed. */
  private boolean report(ClockState state) {
    String ignored = ClockProblems.ignoredClock(state);
    if (ignored != null && !wasIgnored) {
      LOGGER.warn("Clock: {}. Check time synchronization", ignored);
    } else if (ignored == null && wasIgnored) {
      LOGGER.info("Clock: the machine's clock is followed again");
    }
    wasIgnored = ignored != null;
    String paused = ClockProblems.pausedDeletion(state);
    boolean isHeld = state.pause() == ClockState.Pause.HELD;
    if (wasPaused == (paused != null) && wasHeld == isHeld) {
      return false;
    }
    wasPaused = paused != null;
    wasHeld = isHeld;
    if (isHeld) {
      LOGGER.warn("Clock: {}", paused);
    } else if (wasPaused) {
      LOGGER.warn("Clock: {}. If the time is wrong, correct it before the pause ends", paused);
    } else {
      LOGGER.info("Clock: deletion by age has resumed");
    }
    return true;
  }

  /** Records the clock a last time. */
  @Override
  public void close() {
    clock.recordWith(() -> {});
    closed.countDown();
    try {
      if (thread != null) {
        thread.join(CLOSE_MILLIS_MAX);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
