package dev.partita.engine.stream;

import dev.partita.base.Clock;
import dev.partita.engine.group.Groups;
import dev.partita.engine.metadata.TableCatalog;
import dev.partita.engine.router.ReadSteps;
import dev.partita.engine.router.ServerIdentity;
import dev.partita.model.api.ApiException;
import dev.partita.model.api.DescribeStreamRequest;
import dev.partita.model.api.DescribeStreamResponse;
import dev.partita.model.api.GetRecordsRequest;
import dev.partita.model.api.GetRecordsResponse;
import dev.partita.model.api.GetShardIteratorRequest;
import dev.partita.model.api.GetShardIteratorResponse;
import dev.partita.model.api.ListStreamsRequest;
import dev.partita.model.api.ListStreamsResponse;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The operations of DynamoDB Streams. They throw {@link dev.partita.model.api.ApiException} to
 * reject a request, or return it as a failure. Groups that other nodes lead are asked there.
 * Thread-safe.
 */
public final class Streams {
  private static final long ITERATOR_MILLIS_MAX = 15 * 60 * 1000;

  private final StreamListing listing;
  private final StreamDescriptions descriptions;
  private final ShardPositions positions;
  private final RecordReader reader;
  private final IteratorSeal seal;
  private final Clock serviceClock;

  /**
   * The streams of this node's tables.
   *
   * @param groups the data groups, group 1 first
   * @param serviceClock by which iterators expire
   * @param iteratorKey a secret: iterators are valid as long as it stays the same
   */
  public Streams(
      TableCatalog catalog,
      Groups groups,
      ServerIdentity identity,
      Clock serviceClock,
      byte[] iteratorKey) {
    StreamDirectory directory = new StreamDirectory(catalog, groups);
    this.listing = new StreamListing(directory, identity);
    this.descriptions = new StreamDescriptions(directory, identity);
    this.positions = new ShardPositions(directory, identity);
    this.reader = new RecordReader(directory, identity.region());
    this.seal = new IteratorSeal(iteratorKey);
    this.serviceClock = serviceClock;
  }

  /** ListStreams. */
  public ListStreamsResponse list(ListStreamsRequest request) {
    return listing.list(request);
  }

  /** DescribeStream. */
  public CompletableFuture<DescribeStreamResponse> describe(DescribeStreamRequest request) {
    return descriptions.describe(request);
  }

  /** GetShardIterator without a timestamp. */
  public CompletableFuture<GetShardIteratorResponse> iterator(GetShardIteratorRequest request) {
    return positions
        .find(request, serviceClock.wallMillis())
        .thenApply(found -> new GetShardIteratorResponse(seal.seal(found)));
  }

  /** GetShardIterator with a timestamp. May read the disk. */
  public CompletableFuture<GetShardIteratorResponse> iteratorAtTime(
      GetShardIteratorRequest request, ReadSteps steps) {
    return positions
        .findTime(request, serviceClock.wallMillis(), steps)
        .thenApply(found -> new GetShardIteratorResponse(seal.seal(found)));
  }

  /** The stream from which an iterator reads; null if there is no such iterator. */
  public @Nullable StreamArn streamOf(String shardIterator) {
    try {
      return StreamArn.parse(seal.open(shardIterator).arn());
    } catch (ApiException notOurs) {
      return null;
    }
  }

  /** GetRecords. May read the disk. */
  public CompletableFuture<GetRecordsResponse> records(GetRecordsRequest request, ReadSteps steps) {
    ShardIterator iterator = seal.open(request.shardIterator());
    long now = serviceClock.wallMillis();
    // The clock may have gone back since: a restart undoes how far tests had moved it.
    if (Math.abs(now - iterator.created()) > ITERATOR_MILLIS_MAX) {
      throw StreamErrors.expiredIterator();
    }
    return reader
        .read(iterator, request.limit(), steps)
        .thenApply(page ->
            new GetRecordsResponse(
                page.records(),
                page.ended() ? null : seal.seal(iterator.advance(page.nextSequence(), now))));
  }
}
