package dev.partita.backup.kinesis;

import dev.partita.backup.job.EngineAccess;
import dev.partita.backup.job.JobIds;
import dev.partita.backup.job.Records;
import dev.partita.backup.job.Workers;
import dev.partita.backup.kinesis.Destination.Status;
import dev.partita.base.retry.Backoff;
import dev.partita.engine.change.ChangeRecord;
import dev.partita.engine.feed.Blocking;
import dev.partita.engine.feed.ChangeReader;
import dev.partita.engine.feed.FeedBrokenException;
import dev.partita.engine.feed.FeedEnd;
import dev.partita.engine.feed.TableFeed;
import dev.partita.engine.metadata.TableDescriptor;
import dev.partita.model.api.TableStatus;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResultEntry;

/**
 * Delivers the changes of one subscription, one batch per step. Between steps it keeps positions
 * and no changes, so a backlog takes no heap: a retry reads the change log again.
 */
final class Delivery implements Workers.Step {
  private static final Logger LOGGER = LoggerFactory.getLogger(Delivery.class);
  private static final long IDLE_MILLIS = 200;
  private static final long BUSY_MILLIS = 20;
  private static final long THROTTLED_MILLIS = 250;
  private static final Backoff BACKOFF = new Backoff(100, 4_000);
  private static final long MUTED_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** How long enabling, disabling and deleting wait for a Kinesis that accepts nothing. */
  private static final long TRANSITION_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final KinesisDestinations destinations;
  private final EngineAccess engine;
  private final TableFeed feed;
  private final int tableId;
  private final String id;

  /** Whether the task may sleep until a change after an end wakes it. */
  private final Predicate<FeedEnd> maySleep;

  private @Nullable ChangeReader reader;

  /** The changes after the reader's position that need no delivery; at most a page of them. */
  private final BitSet settled = new BitSet();

  /** Whether the reader was opened after the request to disable or delete. */
  private boolean lastPass;

  private boolean foundChanges;

  /** The consecutive batches of which Kinesis accepted nothing. */
  private int failures;

  /** When the first of these began, or enabling did. */
  private long waitingSinceNanos;

  /** A wake-up does not shorten the delay after a rejection. */
  private long pausedUntilNanos;

  private long mutedUntilNanos;
  private boolean isReportedAsBehind;

  Delivery(
      KinesisDestinations destinations,
      EngineAccess engine,
      TableFeed feed,
      int tableId,
      String id,
      Predicate<FeedEnd> maySleep) {
    this.maySleep = maySleep;
    this.destinations = destinations;
    this.engine = engine;
    this.feed = feed;
    this.tableId = tableId;
    this.id = id;
    this.waitingSinceNanos = nanos();
    this.pausedUntilNanos = waitingSinceNanos;
    this.mutedUntilNanos = waitingSinceNanos;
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
      return destination.status() == Status.ENABLING
          ? enable(table, destination)
          : deliver(table, destination);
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
    long pausedNanos = pausedUntilNanos - nanos();
    if (pausedNanos > 0) {
      return Math.ceilDiv(pausedNanos, TimeUnit.MILLISECONDS.toNanos(1));
    }
    ChangeReader current = reader;
    reader = null; // A reader is unusable after a failure.
    if (current == null) {
      lastPass = isEnding(table, destination);
      if (lastPass) {
        feed.cut();
      }
      foundChanges = false;
      settled.clear();
      current = open(destination);
    }
    if (current.isAtEnd()) {
      return endRound(table, destination, current.end());
    }
    foundChanges = true;
    long delay;
    destinations.limits().acquire();
    try {
      delay = send(current, table, destination);
    } finally {
      destinations.limits().release();
    }
    if (delay != Workers.DONE) {
      current.confirm();
      reader = current;
      pausedUntilNanos = nanos() + TimeUnit.MILLISECONDS.toNanos(delay);
    }
    return delay;
  }

  private static boolean isEnding(TableDescriptor table, Destination destination) {
    return destination.status() == Status.DISABLING || table.status() == TableStatus.DELETING;
  }

  private long endRound(TableDescriptor table, Destination destination, FeedEnd end)
      throws IOException {
    if (isReportedAsBehind) {
      isReportedAsBehind = false;
      LOGGER.info("Kinesis has accepted the delayed changes of table {}", table.name());
    }
    if (lastPass) {
      return end(table, destination, Status.DISABLED, null);
    }
    if (foundChanges) {
      return BUSY_MILLIS;
    }
    // The reader may have seen a later descriptor than this step, such as one that disables it.
    return end.tableVersion() == table.version() && maySleep.test(end) ? Workers.IDLE : IDLE_MILLIS;
  }

  private long send(ChangeReader current, TableDescriptor table, Destination destination)
      throws IOException {
    long startNanos = nanos();
    // One record is enough to find out whether a failing stream works again.
    int recordsMax = failures == 0 ? Batch.RECORDS_MAX : 1;
    Batch batch =
        new Batch(current, settled, recordsMax, change -> render(change, table, destination));
    List<PutRecordsResultEntry> results = List.of();
    if (!batch.records().isEmpty()) {
      try {
        results = destinations.producer().send(destination.streamArn(), batch.records());
      } catch (IOException failed) {
        return retry(table, destination, failed, startNanos);
      }
      failures = 0;
    }
    String rejection = null;
    for (int index = 0; index < results.size(); index++) {
      if (results.get(index).errorCode() == null) {
        batch.accept(index);
      } else {
        rejection = results.get(index).errorCode();
      }
    }
    batch.advance();
    if (rejection == null) {
      return 0;
    }
    warn(table, destination.streamArn() + ": some records were rejected: " + rejection);
    return THROTTLED_MILLIS;
  }

  private @Nullable KinesisRecord render(
      ChangeRecord change, TableDescriptor table, Destination destination) throws IOException {
    KinesisRecord record = KinesisRecord.of(change, table, destination, engine);
    if (record == null) {
      destinations.skipped().increment();
      LOGGER.warn("Skipped a Kinesis record of table {}: it exceeds 1 MiB", table.name());
    }
    return record;
  }

  /** Handles a batch of which Kinesis accepted nothing. */
  private long retry(
      TableDescriptor table, Destination destination, IOException failed, long startNanos)
      throws IOException {
    if (failures == 0) {
      waitingSinceNanos = startNanos;
    }
    if (isOverdue() && isEnding(table, destination)) {
      reportGap(table, failed);
      return end(table, destination, Status.DISABLED, "Undelivered changes were dropped");
    }
    destinations.failures().increment();
    long backoffMillis = BACKOFF.delayMillis(failures);
    failures = Math.max(failures, failures + 1);
    warn(table, String.valueOf(failed.getMessage()));
    // Reports an overflow during the outage, not after it.
    open(destination);
    long now = nanos();
    long turnNanos = destinations.limits().reserveRetry(now, now - startNanos);
    // A table that fails only once does not wait behind those that keep failing.
    return Math.max(backoffMillis, failures == 1 ? 0 : TimeUnit.NANOSECONDS.toMillis(turnNanos));
  }

  private void warn(TableDescriptor table, String cause) {
    if (nanos() - mutedUntilNanos >= 0) {
      mutedUntilNanos = nanos() + MUTED_NANOS;
      isReportedAsBehind = true;
      LOGGER.warn(
          "Failed to deliver changes of table {} to Kinesis; retrying: {}",
          table.name(),
          cause.replaceAll("\\p{Cc}", "?"));
    }
  }

  private long nanos() {
    return engine.clock().monotonicNanos();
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
    return nanos() - waitingSinceNanos > TRANSITION_NANOS;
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
          "Failed to record that {} is {}: {}", destination.streamArn(), status, failed.toString());
    }
    feed.unsubscribe(id);
    return Workers.DONE;
  }
}
