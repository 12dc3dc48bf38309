package dev.partita.engine.stream;

import dev.partita.engine.change.ChangeLogState;
import dev.partita.engine.change.StreamShard;
import dev.partita.engine.group.ChangesPart;
import dev.partita.engine.group.LoggedChange;
import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroupId;
import dev.partita.engine.group.WrongPartitionException;
import dev.partita.engine.metadata.PartitionPlacement;
import dev.partita.engine.router.ReadSteps;
import dev.partita.engine.stream.StreamDirectory.Found;
import dev.partita.model.api.StreamRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * GetRecords: reads a page of a shard. May read the disk.
 *
 * <p>While it reads, the shard may be closed and its log trimmed. A group stores an entry before
 * its state shows it, and evaluates the next one after that; so a record of the shard's child is
 * seen only when the state read afterwards shows where the shard ends, and a shard that was closed
 * before the read has all its records.
 */
final class RecordReader {
  private static final int LIMIT_DEFAULT = 1_000;
  private static final long PAGE_BYTES_MAX = 1 << 20;

  /** How often a page that is empty because its records were skipped reads on. */
  private static final int READS_MAX = 4;

  private final StreamDirectory directory;
  private final String region;

  RecordReader(StreamDirectory directory, String region) {
    this.directory = directory;
    this.region = region;
  }

  /**
   * A page.
   *
   * @param nextSequence where the next page begins
   * @param ended whether the shard is closed and read to its end
   */
  record Page(List<StreamRecord> records, long nextSequence, boolean ended) {}

  CompletableFuture<Page> read(ShardIterator iterator, @Nullable Integer limit, ReadSteps steps) {
    Found found = directory.find(iterator.arn());
    if (found == null) {
      throw StreamErrors.streamNotFound();
    }
    PartitionId partition = iterator.partition();
    PartitionPlacement placement = StreamDirectory.find(found.table(), partition);
    if (placement == null || found.stream().streamId() != iterator.streamId()) {
      throw StreamErrors.shardNotFound();
    }
    Reading reading =
        new Reading(
            iterator,
            placement.group(),
            new StreamRecords(region, found, partition),
            limit == null ? LIMIT_DEFAULT : limit);
    return steps
        .each(() -> reading.next(steps))
        .handle((_, failure) ->
            switch (failure) {
              case null -> reading.page;
              case WrongPartitionException _ -> throw StreamErrors.shardNotFound();
              default -> throw new CompletionException(failure);
            });
  }

  /** Reads a page, and further ones while they are empty because their records were skipped. */
  private final class Reading {
    private final ShardIterator from;
    private final ReplicationGroupId group;
    private final StreamRecords records;
    private final int recordsMax;
    private @Nullable CompletableFuture<ChangesPart> asked;
    private int reads;
    private Page page;

    Reading(ShardIterator from, ReplicationGroupId group, StreamRecords records, int recordsMax) {
      this.from = from;
      this.group = group;
      this.records = records;
      this.recordsMax = recordsMax;
      this.page = new Page(List.of(), from.sequence(), false);
    }

    @Nullable CompletableFuture<?> next(ReadSteps steps) {
      if (asked != null) {
        long before = page.nextSequence;
        ShardIterator place = from.advance(before, from.created());
        page = page(place, asked.resultNow(), records, recordsMax);
        if (page.ended
            || !page.records.isEmpty()
            || page.nextSequence == before
            || reads == READS_MAX) {
          return null;
        }
      }
      reads++;
      asked =
          steps.leased(
              directory.group(group),
              found ->
                  found.readChanges(
                      from.partition(), page.nextSequence, recordsMax, PAGE_BYTES_MAX));
      return asked;
    }
  }

  private static Page page(
      ShardIterator from, ChangesPart part, StreamRecords records, int recordsMax) {
    StreamShard shard = shard(from, part.before().changeLog());
    if (from.sequence() > shard.lastSequence()) {
      return new Page(List.of(), from.sequence(), true);
    }
    if (from.sequence() > part.before().counters().lastSequence()) {
      return new Page(List.of(), from.sequence(), false);
    }
    List<LoggedChange> changes = part.changes();
    long lastSequence = shard(from, part.after().changeLog()).lastSequence();
    List<StreamRecord> page = new ArrayList<>(changes.size());
    long next = from.sequence();
    long pageBytes = 0;
    long readBytes = 0;
    for (LoggedChange change : changes) {
      if (change.sequence() > lastSequence) {
        return new Page(page, next, true);
      }
      readBytes += change.recordBytes();
      if (change.record().kind().isVisible()) {
        StreamRecord streamRecord = records.of(change);
        pageBytes += streamRecord.dynamodb().sizeBytes();
        if (!page.isEmpty() && pageBytes > PAGE_BYTES_MAX) {
          return new Page(page, next, false);
        }
        page.add(streamRecord);
      }
      next = change.sequence() + 1;
    }
    boolean readToTheEnd = changes.size() < recordsMax && readBytes < PAGE_BYTES_MAX;
    return new Page(page, next, next > lastSequence || (readToTheEnd && !shard.isOpen()));
  }

  /** The shard as it is now, if the place is not trimmed. */
  private static StreamShard shard(ShardIterator from, ChangeLogState log) {
    StreamShard shard = StreamDirectory.shard(log, from.streamId(), from.shard());
    boolean trimmed = from.sequence() <= log.trimmedThrough();
    if (shard == null) {
      throw trimmed ? StreamErrors.trimmed() : StreamErrors.shardNotFound();
    }
    if (trimmed && from.sequence() <= shard.lastSequence()) {
      throw StreamErrors.trimmed();
    }
    return shard;
  }
}
