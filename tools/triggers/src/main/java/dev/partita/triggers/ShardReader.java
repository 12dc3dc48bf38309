package dev.partita.triggers;

import dev.partita.base.Clock;
import dev.partita.triggers.StreamsClient.IteratorStart;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads one shard from a position to its end, on a thread of its own. Fills a batch, delivers it,
 * then fills the next one.
 */
final class ShardReader {
  private static final Logger LOGGER = LoggerFactory.getLogger(ShardReader.class);

  /** How often to save the position while all new records are filtered out. */
  private static final Duration UNWANTED_SAVE_INTERVAL = Duration.ofSeconds(10);

  /** For a gapless consumer, how far the clocks of the server's hosts may differ. */
  private static final Duration CLOCK_SKEW_MAX = Duration.ofMinutes(1);

  private static final Duration RETENTION = Duration.ofHours(24);

  /** GetRecords returns at most 1 MB, so more records probably follow a page of this size. */
  private static final long LARGE_PAGE_BYTES = 512 << 10;

  private final String streamArn;
  private final String shardId;
  private final Optional<String> firstSequenceNumber;
  private final ShardFreshness freshness;
  private final Parts parts;
  private final TriggerSettings.Batching batching;
  private final DeliveryFactory deliveries;
  private final RecordBuffer buffer;
  private final Thread thread;
  private final @Nullable PageRoom room;

  private Position start;
  private Optional<String> iterator;
  private Optional<String> readUpTo = Optional.empty();

  /** Whether reading began at the oldest record, so that old ones must be told by their time. */
  private boolean filtersByTime;

  /** Whether the server has refused the position, so that the oldest record is next. */
  private boolean isTrimmed;

  /** Whether the last page was empty, but is known not to prove the end of the shard. */
  private boolean isSkipping;

  private boolean atEnd;
  private boolean gone;
  private long lastSaveNanos;

  private final Object delivering = new Object();
  private int batchesInProgress;
  private boolean stopping;

  /**
   * Shared by all readers of a consumer.
   *
   * @param settings of the consumer
   * @param client for the stream
   * @param checkpoints the stored positions
   * @param memory for records
   * @param pageMemory limits gapless consumers instead
   * @param clock for batching windows
   * @param pause between polls
   * @param watermark of the stream
   * @param drain lets a caller wait for the readers
   * @param filter accepts the records to deliver
   * @param isGapless whether even the suspicion of a gap is an error, whatever the settings
   */
  record Parts(
      TriggerSettings settings,
      StreamsClient client,
      Checkpoints checkpoints,
      RecordMemory memory,
      Semaphore pageMemory,
      Clock clock,
      Pause pause,
      Watermark watermark,
      Drain drain,
      Predicate<StreamRecord> filter,
      boolean isGapless) {

    Instant serverTime() {
      return client.serverTime().orElse(Instant.ofEpochMilli(clock.wallMillis()));
    }

    /** Throws, unless the settings give up records that are old enough to expire. */
    void reportGap(String gap) throws StreamGapException {
      if (isGapless
          || settings
              .failures()
              .recordAgeMax()
              .filter(age -> age.compareTo(RETENTION) <= 0)
              .isEmpty()) {
        throw new StreamGapException(gap);
      }
      LOGGER.warn("{}", gap);
    }
  }

  /** Creates the delivery of a shard, which must use the given pause. */
  @FunctionalInterface
  interface DeliveryFactory {
    BatchDelivery create(Pause pause);
  }

  /** How a reader has ended. */
  sealed interface End {

    /** Everything was delivered, and the checkpoint is saved. */
    record Finished() implements End {}

    /** The shard does not exist any more. */
    record Gone() implements End {}

    /** The consumer is stopping. */
    record Stopped() implements End {}

    /** There was an error that retries cannot solve. */
    record Failed(Throwable cause) implements End {}
  }

  /**
   * Creates a reader without starting it.
   *
   * @param start where to begin
   * @param iterator an iterator for that position, if there is one already
   * @param ended called on the reader's thread when it has ended
   */
  ShardReader(
      String streamArn,
      StreamDescription.Shard shard,
      Position start,
      Optional<String> iterator,
      Parts parts,
      DeliveryFactory deliveries,
      BiConsumer<String, End> ended) {
    this.streamArn = streamArn;
    this.shardId = shard.id();
    this.firstSequenceNumber = shard.firstSequenceNumber();
    this.freshness =
        new ShardFreshness(
            parts.watermark(),
            shard,
            parts.checkpoints().times(shardId).map(ShardTimes::currentAt));
    this.start = start;
    this.iterator = iterator;
    this.parts = parts;
    this.batching = parts.settings().batching();
    this.deliveries = deliveries;
    this.buffer = new RecordBuffer(batching.recordsMax() * batching.parallelizationFactor());
    this.room = parts.isGapless() ? new PageRoom(parts.pageMemory()) : null;
    this.thread =
        Thread.ofVirtual().name(shardId).unstarted(() -> ended.accept(shardId, readToEnd()));
  }

  void begin() {
    thread.start();
  }

  /** Stops reading. A delivery in progress continues. */
  void stop() {
    synchronized (delivering) {
      stopping = true;
      if (batchesInProgress == 0) {
        thread.interrupt();
      }
    }
  }

  /** Cancels a delivery in progress too. */
  void abandon() {
    thread.interrupt();
  }

  private End readToEnd() {
    try {
      lastSaveNanos = parts.clock().monotonicNanos();
      fill();
      while (!buffer.isEmpty()) {
        deliver();
        fill();
      }
      if (gone) {
        return new End.Gone();
      }
      parts.checkpoints().save(shardId, new Position.Finished());
      return new End.Finished();
    } catch (InterruptedException e) {
      return new End.Stopped();
    } catch (IOException | RuntimeException | Error e) {
      return new End.Failed(e);
    } finally {
      parts.memory().release(buffer.clear());
      releaseRoom();
    }
  }

  private void releaseRoom() {
    if (room != null) {
      room.release();
    }
  }

  /** Reads until there is a batch to deliver, or to the end of the shard. */
  private void fill() throws IOException, InterruptedException {
    long since = parts.clock().monotonicNanos();
    boolean moreAtOnce = false;
    while (!atEnd && !buffer.isFull()) {
      if (buffer.isEmpty()) {
        releaseRoom();
        parts.memory().awaitPage();
        since = parts.clock().monotonicNanos();
      } else if (room != null
          || (!moreAtOnce && windowLeft(since).isZero())
          || !parts.memory().tryPage()) {
        return;
      }
      long round = parts.drain().round();
      // A small page may be empty only because the server has skipped internal records.
      int wanted = round == Drain.IDLE && !isSkipping ? buffer.room() : Integer.MAX_VALUE;
      int limit = Math.min(wanted, StreamsClient.RECORDS_MAX);
      List<StreamRecord> page = readPage(limit);
      if (page.isEmpty() && buffer.isEmpty() && !atEnd && !isSkipping) {
        parts.drain().reachedEnd(shardId, round);
      }
      moreAtOnce =
          page.size() == limit
              || page.stream().mapToLong(record -> record.json().size()).sum() >= LARGE_PAGE_BYTES;
      if (!moreAtOnce && !atEnd && !isSkipping && !freshness.isCrossing()) {
        Duration left = buffer.isEmpty() ? Duration.ofDays(1) : windowLeft(since);
        Duration poll = parts.settings().pace().pollInterval();
        parts
            .drain()
            .betweenPolls(shardId, parts.pause())
            .pause(left.compareTo(poll) < 0 ? left : poll);
      }
    }
  }

  private Duration windowLeft(long sinceNanos) {
    long passed = parts.clock().monotonicNanos() - sinceNanos;
    Duration left = batching.window().minusNanos(passed);
    return left.isNegative() || parts.drain().round() != Drain.IDLE ? Duration.ZERO : left;
  }

  /** Reads a page and returns its records. Room for the page must have been taken. */
  private List<StreamRecord> readPage(int limit) throws IOException, InterruptedException {
    List<StreamRecord> wanted = List.of();
    try {
      long sentNanos = parts.clock().monotonicNanos();
      RecordsPage page = nextPage(limit);
      isSkipping =
          page.records().isEmpty()
              && PartitaIterators.hasMoved(iterator.orElse(""), page.nextIterator().orElse(""));
      iterator = page.nextIterator();
      atEnd = iterator.isEmpty();
      wanted = page.records().stream().filter(this::isWanted).toList();
      buffer.addAll(wanted);
      if (!page.records().isEmpty()) {
        readUpTo = Optional.of(page.records().getLast().sequenceNumber());
        isTrimmed = false;
      }
      saveUnwanted();
      if ((!atEnd && !isSkipping) || !page.records().isEmpty()) {
        freshness.read(page, new ShardFreshness.Moment(sentNanos, parts.serverTime()));
        advanceWatermark();
      }
      return page.records();
    } finally {
      parts.memory().pageRead(wanted);
    }
  }

  private void advanceWatermark() {
    if (buffer.isEmpty() && freshness.through().isPresent()) {
      ShardFreshness.Moment through = freshness.through().get();
      parts.checkpoints().note(shardId, ShardTimes.at(through.time()));
      parts.watermark().advance(shardId, through.nanos());
    }
  }

  private boolean isWanted(StreamRecord record) {
    Duration margin = parts.isGapless() ? CLOCK_SKEW_MAX : Duration.ZERO;
    boolean early =
        filtersByTime
            && start instanceof Position.Latest(Instant since)
            && record.createdAt().isBefore(since.truncatedTo(ChronoUnit.SECONDS).minus(margin));
    // Skipping a later change of a delivered item would leave it stale.
    filtersByTime &= early;
    return !early && batching.events().contains(record.eventName()) && parts.filter().test(record);
  }

  private void saveUnwanted() throws IOException {
    long now = parts.clock().monotonicNanos();
    if (buffer.isEmpty()
        && readUpTo.isPresent()
        && now - lastSaveNanos >= UNWANTED_SAVE_INTERVAL.toNanos()) {
      save(readUpTo.get());
    }
  }

  private RecordsPage nextPage(int limit) throws IOException, InterruptedException {
    while (true) {
      try {
        if (iterator.isEmpty()) {
          filtersByTime |= readUpTo.isEmpty();
          iterator = newIterator();
          if (iterator.isEmpty()) {
            return RecordsPage.END;
          }
        }
        return parts.client().records(streamArn, iterator.get(), limit, room);
      } catch (StreamsException e) {
        releaseRoom();
        iterator = Optional.empty();
        switch (e.reaction()) {
          case NEW_ITERATOR -> LOGGER.info("{}: {}", shardId, e.getMessage());
          case TRIMMED -> {
            checkTrim();
            isTrimmed = true;
          }
          case NOT_FOUND -> {
            gone = true;
            return RecordsPage.END;
          }
          case RETRY, GIVE_UP -> throw e;
        }
        parts.pause().pause(parts.settings().pace().pollInterval());
      }
    }
  }

  /** Reports a gap, unless the times of the shard show that only delivered records are gone. */
  private void checkTrim() throws IOException {
    Instant now = parts.serverTime();
    if (parts.checkpoints().times(shardId).filter(t -> t.excludeGap(shardId, now)).isPresent()) {
      return;
    }
    boolean isFirstRead =
        start instanceof Position.TrimHorizon
            && readUpTo.isEmpty()
            && parts.checkpoints().times(shardId).isEmpty();
    if (isFirstRead && !parts.isGapless()) {
      return; // The oldest record has expired between two requests.
    }
    parts.reportGap("records expired before they were read");
    start = new Position.TrimHorizon();
    parts.checkpoints().save(shardId, start);
  }

  private Optional<String> newIterator() throws IOException, InterruptedException {
    freshness.repositioned();
    if (isTrimmed) {
      Optional<String> oldest =
          parts.client().iterator(streamArn, shardId, new IteratorStart.TrimHorizon());
      if (parts.isGapless()) {
        // The request may have been retried for hours, and TRIM_HORIZON skips silently.
        checkTrim();
      }
      return oldest;
    }
    IteratorStart from = iteratorStart();
    boolean isStale =
        parts.checkpoints().times(shardId).filter(t -> !t.isRecent(parts.serverTime())).isPresent();
    if ((parts.isGapless() || isStale)
        && from instanceof IteratorStart.TrimHorizon
        && firstSequenceNumber.isPresent()) {
      // TRIM_HORIZON would skip expired records silently.
      try {
        return parts
            .client()
            .iterator(streamArn, shardId, new IteratorStart.At(firstSequenceNumber.get()));
      } catch (StreamsException e) {
        // A shard that was closed empty has no such record.
        if (!e.type().equals("ValidationException")) {
          throw e;
        }
      }
    }
    return parts.client().iterator(streamArn, shardId, from);
  }

  private IteratorStart iteratorStart() {
    if (readUpTo.isPresent()) {
      return new IteratorStart.After(readUpTo.get());
    }
    return switch (start) {
      case Position.After(String sequenceNumber) -> new IteratorStart.After(sequenceNumber);
      // Records after the start moment are recognised by their time.
      case Position.Latest _, Position.TrimHorizon _, Position.Finished _ ->
          new IteratorStart.TrimHorizon();
    };
  }

  private void deliver() throws IOException, InterruptedException {
    StreamBatch batch = new StreamBatch(streamArn, shardId, buffer.take());
    try {
      BatchDelivery.Checkpoint checkpoint = done -> doneUpTo(batch, done);
      if (batching.parallelizationFactor() == 1) {
        deliver(batch, checkpoint);
      } else {
        new ParallelDelivery(batch, checkpoint).run(batching, this::deliver);
      }
      advanceWatermark();
    } finally {
      parts.memory().release(batch.records());
    }
  }

  private void deliver(StreamBatch batch, BatchDelivery.Checkpoint checkpoint)
      throws IOException, InterruptedException {
    deliveryBegins();
    deliveries.create(this::pauseDelivery).deliver(batch, checkpoint);
    deliveryEnds();
  }

  /**
   * Saves the position. After the last record of the last batch, this includes the filtered records
   * that follow.
   */
  private void doneUpTo(StreamBatch batch, String sequenceNumber) throws IOException {
    boolean all = buffer.isEmpty() && sequenceNumber.equals(batch.lastSequenceNumber());
    save(all ? readUpTo.orElse(sequenceNumber) : sequenceNumber);
  }

  private void save(String sequenceNumber) throws IOException {
    parts.checkpoints().save(shardId, new Position.After(sequenceNumber));
    lastSaveNanos = parts.clock().monotonicNanos();
  }

  private void deliveryBegins() throws InterruptedException {
    synchronized (delivering) {
      if (stopping) {
        throw new InterruptedException("stopping");
      }
      batchesInProgress++;
    }
  }

  private void deliveryEnds() throws InterruptedException {
    synchronized (delivering) {
      batchesInProgress--;
      if (stopping) {
        if (batchesInProgress == 0 && !Thread.currentThread().equals(thread)) {
          thread.interrupt(); // It waits for lanes that may be pausing.
        }
        throw new InterruptedException("stopping");
      }
    }
  }

  /** Pauses between two attempts, when no delivery is in progress. */
  private void pauseDelivery(Duration duration) throws InterruptedException {
    deliveryEnds();
    parts.drain().betweenAttempts(parts.pause()).pause(duration);
    deliveryBegins();
  }
}
