package dev.partita.access.gate;

import dev.partita.base.Clock;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what mode {@code warn} lets through: each line once a minute, and 100 lines at most. */
final class RefusalLog {
  private static final Logger LOGGER = LoggerFactory.getLogger(RefusalLog.class);
  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int LINES_MAX = 100;
  private static final int LINE_CHARS_MAX = 600;

  private final Clock clock;
  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private volatile long windowStartNanos;

  RefusalLog(Clock clock) {
    this.clock = clock;
    this.windowStartNanos = clock.monotonicNanos();
  }

  void log(String text) {
    long now = clock.monotonicNanos();
    if (now - windowStartNanos > WINDOW_NANOS) {
      windowStartNanos = now;
      logged.clear();
    }
    String line = text.substring(0, Math.min(text.length(), LINE_CHARS_MAX));
    if (logged.size() < LINES_MAX && logged.add(line)) {
      LOGGER.warn("--auth required would refuse: {}", line.replaceAll("[^ -~]", "?"));
    }
  }
}
