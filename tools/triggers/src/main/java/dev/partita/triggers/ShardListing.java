package dev.partita.triggers;

import dev.partita.base.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the list of a stream's shards up to date. AWS allows ten DescribeStream calls a second for
 * all consumers together, and a page has 100 shards. So calls are spaced, a long list is read less
 * often, and the children of a shard are requested with a filter.
 */
final class ShardListing {
  /** Calls are this many times more frequent than searches, at most: four a second by default. */
  private static final int CALLS_PER_INTERVAL_MAX = 40;

  /** A list of more pages is read in correspondingly longer intervals. */
  private static final int PAGES_PER_INTERVAL = 5;

  private final StreamsClient client;
  private final String streamArn;
  private final Duration interval;
  private final Clock clock;
  private final Pause pause;
  private StreamDescription stream = new StreamDescription("", List.of());
  private int pages;
  private long listedNanos;
  private long nextCallNanos;
  private boolean filters = true;

  ShardListing(
      StreamsClient client, String streamArn, Duration interval, Clock clock, Pause pause) {
    this.client = client;
    this.streamArn = streamArn;
    this.interval = interval;
    this.clock = clock;
    this.pause = pause;
    this.nextCallNanos = clock.monotonicNanos();
  }

  /** Lists all shards. */
  StreamDescription all() throws IOException, InterruptedException {
    List<StreamDescription.Shard> shards = new ArrayList<>();
    Optional<String> after = Optional.empty();
    for (int count = 1; ; count++) {
      StreamsAnswers.DescriptionPage page = call(after, Optional.empty());
      shards.addAll(page.shards());
      if (page.lastShardId().isEmpty()) {
        pages = count;
        listedNanos = clock.monotonicNanos();
        stream = new StreamDescription(page.status(), List.copyOf(shards));
        return stream;
      }
      if (page.lastShardId().equals(after)) {
        throw new IOException("DescribeStream pagination does not terminate at " + after.get());
      }
      after = page.lastShardId();
    }
  }

  /** Adds the children of these shards, or lists all shards if that is due or cheaper. */
  StreamDescription update(Collection<String> parents) throws IOException, InterruptedException {
    Duration period = interval.multipliedBy(Math.max(1, pages / PAGES_PER_INTERVAL));
    if (clock.monotonicNanos() - listedNanos >= period.toNanos()
        || parents.size() >= pages
        || (!filters && !parents.isEmpty())) {
      return all();
    }
    Map<String, StreamDescription.Shard> shards = new LinkedHashMap<>();
    stream.shards().forEach(shard -> shards.put(shard.id(), shard));
    for (String parent : parents) {
      Optional<StreamsAnswers.DescriptionPage> page = children(parent);
      if (page.isEmpty() || !page.get().status().equals(stream.status())) {
        return all();
      }
      page.get().shards().forEach(child -> shards.put(child.id(), child));
    }
    stream = new StreamDescription(stream.status(), List.copyOf(shards.values()));
    return stream;
  }

  /** Empty if the server rejects or ignores the filter, or no longer knows the parent. */
  private Optional<StreamsAnswers.DescriptionPage> children(String parent)
      throws IOException, InterruptedException {
    Optional<String> filter = Optional.of(parent);
    try {
      StreamsAnswers.DescriptionPage page = call(Optional.empty(), filter);
      filters = page.shards().stream().allMatch(shard -> shard.parentId().equals(filter));
      return filters && page.lastShardId().isEmpty() ? Optional.of(page) : Optional.empty();
    } catch (StreamsException refused) {
      // An error that is not about the filter is repeated by the full listing.
      filters = refused.reaction() != StreamsException.Reaction.GIVE_UP;
      return Optional.empty();
    }
  }

  private StreamsAnswers.DescriptionPage call(Optional<String> after, Optional<String> parent)
      throws IOException, InterruptedException {
    long wait = nextCallNanos - clock.monotonicNanos();
    if (wait > 0) {
      pause.pause(Duration.ofNanos(wait));
    }
    nextCallNanos = clock.monotonicNanos() + interval.toNanos() / CALLS_PER_INTERVAL_MAX;
    return client.describe(streamArn, after, parent);
  }
}
