package dev.partita.cli.logging;

import dev.partita.base.Clock;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/**
 * Passes on one warning and one error per minute, each as one line without a stack trace. Ratis
 * logs every failed attempt to reach a node that is down.
 */
final class RateLimitedLogger extends LegacyAbstractLogger {
  private static final long serialVersionUID = 1L;
  private static final long INTERVAL_NANOS = 60_000_000_000L;
  private static final int LINE_LENGTH_MAX = 400;

  private final transient Consumer<String> lines;
  private final transient Clock clock;
  private final transient Map<Level, Long> loggedAtNanos = new EnumMap<>(Level.class);
  private long suppressed;

  RateLimitedLogger(String name, Consumer<String> lines, Clock clock) {
    this.name = name;
    this.lines = lines;
    this.clock = clock;
  }

  @Override
  protected void handleNormalizedLoggingCall(
      Level level,
      @Nullable Marker marker,
      String pattern,
      Object @Nullable [] arguments,
      @Nullable Throwable failure) {
    // Formatting calls into Ratis, so it must not hold this logger's lock.
    long skipped = admit(level);
    if (skipped < 0) {
      return;
    }
    String text =
        MessageFormatter.basicArrayFormat(pattern, arguments)
            + (failure == null ? "" : ": " + failure);
    lines.accept(
        (level == Level.ERROR ? "Ratis error: " : "Ratis: ")
            + text.substring(0, Math.min(text.length(), LINE_LENGTH_MAX)).replaceAll("\\p{Cc}", " ")
            + (skipped == 0 ? "" : " (" + skipped + " earlier messages suppressed)"));
  }

  /** Returns how many messages were suppressed before this one; -1 if it is suppressed too. */
  private synchronized long admit(Level level) {
    long now = clock.monotonicNanos();
    Long last = loggedAtNanos.get(level);
    if (last != null && now - last < INTERVAL_NANOS) {
      suppressed++;
      return -1;
    }
    loggedAtNanos.put(level, now);
    long skipped = suppressed;
    suppressed = 0;
    return skipped;
  }

  @Override
  protected @Nullable String getFullyQualifiedCallerName() {
    return null;
  }

  @Override
  public boolean isTraceEnabled() {
    return false;
  }

  @Override
  public boolean isDebugEnabled() {
    return false;
  }

  @Override
  public boolean isInfoEnabled() {
    return false;
  }

  @Override
  public boolean isWarnEnabled() {
    return true;
  }

  @Override
  public boolean isErrorEnabled() {
    return true;
  }
}
