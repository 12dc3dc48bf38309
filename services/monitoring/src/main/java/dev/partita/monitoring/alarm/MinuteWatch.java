package dev.partita.monitoring.alarm;

import dev.partita.base.Clock;
import dev.partita.base.Scheduler;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.monitoring.history.InternalTable;
import dev.partita.monitoring.series.SeriesReader;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks at alarms once a minute, on the node that changes tables. Costs nothing while Partita keeps
 * no records of its own.
 */
public final class MinuteWatch {
  private static final Logger LOGGER = LoggerFactory.getLogger(MinuteWatch.class);
  private static final long LOOK_MILLIS = 1_000;
  private static final long MINUTE_MILLIS = 60_000;

  /** By then all nodes have kept what they did in the last minute. */
  private static final long LATE_MILLIS = 5_000;

  private final TableCatalog catalog;
  private final InternalTable records;
  private final boolean isInCluster;
  private final Supplier<SeriesReader> readers;
  private final Consumer<SeriesReader> work;
  private final Scheduler scheduler;
  private final Clock clock;
  private final AtomicBoolean isRunning = new AtomicBoolean();
  private volatile long lastMinute;

  /**
   * A watch that does {@code work}.
   *
   * @param readers makes a reader for each minute
   * @param work may wait
   */
  public MinuteWatch(
      TableCatalog catalog,
      InternalTable records,
      boolean isInCluster,
      Supplier<SeriesReader> readers,
      Consumer<SeriesReader> work,
      Scheduler scheduler,
      Clock clock) {
    this.catalog = catalog;
    this.records = records;
    this.isInCluster = isInCluster;
    this.readers = readers;
    this.work = work;
    this.scheduler = scheduler;
    this.clock = clock;
  }

  /** Begins to look. */
  public void start() {
    lastMinute = clock.wallMillis() / MINUTE_MILLIS;
    scheduler.schedule(this::look, LOOK_MILLIS);
  }

  /** Looks soon, whatever minute it is: time was moved. */
  public void lookAgain() {
    lastMinute = -1;
  }

  private void look() {
    if (isInCluster && catalog.isLed() && !catalog.tables().isEmpty()) {
      // Other nodes could not create the table when they need it.
      records.isReady();
    }
    long minute = (clock.wallMillis() - LATE_MILLIS) / MINUTE_MILLIS;
    if (minute != lastMinute
        && catalog.isLed()
        && catalog.find(TableCatalog.INTERNAL_NAME) != null
        && isRunning.compareAndSet(false, true)) {
      lastMinute = minute;
      Thread.startVirtualThread(() -> {
        try {
          work.accept(readers.get());
        } catch (RuntimeException failed) {
          LOGGER.warn(
              "failed to evaluate alarms or auto scaling, retrying in a minute: {}",
              failed.toString());
        } finally {
          isRunning.set(false);
        }
      });
    }
    scheduler.schedule(this::look, LOOK_MILLIS);
  }
}
