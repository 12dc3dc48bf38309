package dev.partita.backup.kinesis;

import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.job.Records;
import dev.partita.backup.job.Workers;
import dev.partita.backup.kinesis.Destination.Status;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.feed.ChangeReader;
import dev.partita.engine.feed.FeedBrokenException;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.TableStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Delivers the changes of one subscription, one batch per step and one page at a time. */
final class Delivery implements Workers.Step {
  private static final Logger LOGGER = LoggerFactory.getLogger(Delivery.class);
  private static final long IDLE_MILLIS = 200;
  private static final long BUSY_MILLIS = 20;
  private static final long THROTTLED_MILLIS = 250;

  /** How long enabling, disabling and deleting wait for a Kinesis that accepts nothing. */
  private static final long TRANSITION_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final KinesisDestinations destinations;
  private final EngineAccess engine;
  private final TableFeed feed;
  private final int tableId;
  private final String id;
  private final List<KinesisRecord> pending = new ArrayList<>();
  private @Nullable ChangeReader reader;

  /** Whether the reader was opened after the request to disable or delete. */
  private boolean lastPass;

  private boolean foundChanges;
  private long progressNanos;

  Delivery(
      KinesisDestinations destinations,
      EngineAccess engine,
      TableFeed feed,
      int tableId,
      String id) {
    this.destinations = destinations;
    this.engine = engine;
    this.feed = feed;
    this.tableId = tableId;
    this.id = id;
    this.progressNanos = engine.clock().monotonicNanos();
  }

  @Override
  public long run() throws IOException {
    TableDescriptor table = engine.catalog().find(tableId);
    Destination destination =
        table == null ? null : Destination.of(table.derived().subscriptions());
    if (table == null || destination == null || !destination.id().equals(id)) {
      return Workers.DONE;
    }
    try {
      long delay =
          destination.status() == Status.ENABLING
              ? enable(table, destination)
              : deliver(table, destination);
      progressNanos = engine.clock().monotonicNanos();
      return delay;
    } catch (FeedBrokenException broken) {
      reportGap(table, broken);
      update(present -> present.at(JobIds.next(engine.clock().wallMillis()), 0));
      return Workers.DONE;
    }
  }

  private long enable(TableDescriptor table, Destination destination) throws IOException {
    String failure;
    try {
      failure =
          destinations.producer().canUse(destination.streamArn())
              ? null
              : "User does not have a permission to use kinesis stream";
    } catch (IOException failed) {
      if (!isOverdue()) {
        throw failed;
      }
      failure = "Failed to reach Kinesis: " + failed.getMessage();
    }
    if (failure != null) {
      return end(table, destination, Status.ENABLE_FAILED, failure);
    }
    // Opening a reader proves that every partition records changes.
    long since = feed.changes(id).since();
    update(present ->
        present.status() == Status.ENABLING ? present.with(Status.ACTIVE).at(id, since) : present);
    return 0;
  }

  private long deliver(TableDescriptor table, Destination destination) throws IOException {
    boolean ending =
        destination.status() == Status.DISABLING || table.status() == TableStatus.DELETING;
    if (pending.isEmpty()) {
      return readPage(table, destination, ending);
    }
    try {
      return destinations.producer().send(destination.streamArn(), pending) ? 0 : THROTTLED_MILLIS;
    } catch (IOException failed) {
      if (ending && isOverdue()) {
        reportGap(table, failed);
        return end(table, destination, Status.DISABLED, "Undelivered changes were dropped");
      }
      destinations.failures().increment();
      // Reports an overflow during the outage, not after it.
      open(destination);
      throw failed;
    }
  }

  /** Confirms the delivered page and reads the next. */
  private long readPage(TableDescriptor table, Destination destination, boolean ending)
      throws IOException {
    ChangeReader current = reader;
    reader = null; // A reader is unusable after a failure.
    if (current == null) {
      if (ending) {
        feed.cut();
      }
      lastPass = ending;
      foundChanges = false;
      current = open(destination);
    }
    current.confirm();
    List<ChangeRecord> page = current.next();
    if (page == null) {
      return lastPass
          ? end(table, destination, Status.DISABLED, null)
          : foundChanges ? BUSY_MILLIS : IDLE_MILLIS;
    }
    for (ChangeRecord change : page) {
      KinesisRecord record = KinesisRecord.of(change, table, destination, engine);
      if (record != null) {
        pending.add(record);
      } else {
        destinations.skipped().increment();
        LOGGER.warn("Skipped a Kinesis record of table {}: it exceeds 1 MiB", table.name());
      }
    }
    foundChanges = true;
    reader = current;
    return 0;
  }

  private ChangeReader open(Destination destination) throws IOException {
    ChangeReader opened = feed.changes(id);
    if (destination.since() == 0) {
      update(present -> present.at(id, opened.since()));
    } else if (opened.since() > destination.since()) {
      throw new FeedBrokenException("a partition was recreated and has lost its change log");
    }
    return opened;
  }

  private boolean isOverdue() throws IOException {
    Blocking.checkInterrupt();
    return engine.clock().monotonicNanos() - progressNanos > TRANSITION_NANOS;
  }

  private void reportGap(TableDescriptor table, IOException cause) {
    destinations.gaps().increment();
    LOGGER.error(
        "The Kinesis destination of table {} has a gap: {}", table.name(), cause.getMessage());
  }

  private void update(UnaryOperator<Destination> change) throws IOException {
    feed.edit(all -> {
      Destination present = Destination.of(all);
      if (present != null && present.id().equals(id)) {
        change.apply(present).storeIn(all);
      }
    });
  }

  private long end(
      TableDescriptor table, Destination destination, Status status, @Nullable String description)
      throws IOException {
    if (table.status() != TableStatus.DELETING) {
      Destination.Ended ended =
          new Destination.Ended(
              destination.streamArn(), status, description, engine.serviceClock().wallMillis());
      Records<Destination.Ended> records = Destination.Ended.records(engine);
      try {
        if (!records.insert(table.uuid(), ended)) {
          records.update(table.uuid(), _ -> ended);
        }
      } catch (IOException failed) {
        // A full disk rejects this write, and unsubscribing frees space.
        LOGGER.warn(
            "Failed to record that {} is {}: {}",
            destination.streamArn(),
            status,
            failed.toString());
      }
    }
    feed.unsubscribe(id);
    return Workers.DONE;
  }
}
