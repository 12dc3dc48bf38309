package dev.partita.engine.task;

import dev.partita.base.Scheduler;
import dev.partita.model.api.ApiException;
import dev.partita.storage.StoreClosedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Logs the failures of one task, at most one a minute. Not for concurrent use. */
final class FailureLog {
  static final long MUTED_MILLIS = 60_000;

  /** Splits and elections cause a few consecutive failures, which need no attention. */
  private static final int FIRST_LOGGED_FAILURE = 4;

  private final Logger logger;
  private final String name;
  private final Scheduler scheduler;
  private volatile boolean isMuted;
  private boolean isReportedAsFailing;

  FailureLog(Logger logger, String name, Scheduler scheduler) {
    this.logger = logger;
    this.name = name;
    this.scheduler = scheduler;
  }

  /** Reports a failure; {@code failures} counts the consecutive ones, including this one. */
  void failed(Throwable failure, int failures, long retryMillis) {
    boolean isDefect = !isUnavailability(failure);
    Level level = Level.DEBUG;
    if (!isMuted && (isDefect || failures >= FIRST_LOGGED_FAILURE)) {
      level = isDefect ? Level.ERROR : Level.WARN;
      isReportedAsFailing = true;
      isMuted = true;
      scheduler.schedule(() -> isMuted = false, MUTED_MILLIS);
    }
    logger
        .atLevel(level)
        .setCause(isDefect ? failure : null)
        .log("Task {} failed; retrying in {} ms: {}", name, retryMillis, failure.toString());
  }

  void succeeded() {
    if (isReportedAsFailing) {
      isReportedAsFailing = false;
      logger.info("Task {} has recovered", name);
    }
  }

  private static boolean isUnavailability(Throwable failure) {
    return failure instanceof IOException
        || failure instanceof UncheckedIOException
        || failure instanceof ApiException
        || failure instanceof StoreClosedException;
  }
}
