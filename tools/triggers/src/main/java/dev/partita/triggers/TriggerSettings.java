package dev.partita.triggers;

import dev.partita.base.arn.ResourcePath;
import dev.partita.client.Credentials;
import dev.partita.client.Endpoint;
import dev.partita.client.ServerTrust;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The settings of a consumer.
 *
 * @param source the stream
 * @param checkpoint a file that stores how far each shard was delivered; only one consumer at a
 *     time can use it
 * @param batching how records are grouped into batches
 * @param failures how to handle a batch that cannot be delivered
 * @param pace intervals and timeouts
 */
public record TriggerSettings(
    Source source, Path checkpoint, Batching batching, Failures failures, Pace pace) {

  /** Uses the defaults of {@link Batching}, {@link Failures} and {@link Pace}. */
  public TriggerSettings(Source source, Path checkpoint) {
    this(source, checkpoint, Batching.DEFAULT, Failures.DEFAULT, Pace.DEFAULT);
  }

  /** Identifies a stream by its table or by its ARN. */
  public sealed interface StreamName {

    /**
     * The newest stream of a table.
     *
     * @param table name or ARN
     */
    record OfTable(String table) implements StreamName {}

    /** A stream by its ARN; it may be disabled. */
    record Arn(String arn) implements StreamName {

      /** Checks the form. */
      public Arn {
        ResourcePath path = ResourcePath.ofArn(arn);
        require(path != null && path.is(ResourcePath.STREAM), "not the ARN of a stream: " + arn);
      }
    }
  }

  /** Where to begin in a stream that is not in the checkpoint yet. */
  public enum Start {
    /** At the oldest existing record. */
    TRIM_HORIZON,
    /** At the first record written from now on. */
    LATEST
  }

  /**
   * The stream to read.
   *
   * @param endpoint {@code http} or {@code https}, with a host and no path
   * @param region part of the signature; {@code awsRegion} in the records comes from the server
   * @param credentials if present, every request is signed with Signature Version 4; if empty,
   *     requests carry a fixed header of the same form, which is enough for servers that check no
   *     signatures
   * @param stream the stream's table or ARN
   * @param start where to begin
   * @param trust the authorities of the server's certificate; if empty, the platform's
   */
  public record Source(
      URI endpoint,
      String region,
      Optional<Credentials> credentials,
      StreamName stream,
      Start start,
      Optional<ServerTrust> trust) {

    /** A source whose certificate, if it has one, the platform trusts. */
    public Source(
        URI endpoint,
        String region,
        Optional<Credentials> credentials,
        StreamName stream,
        Start start) {
      this(endpoint, region, credentials, stream, start, Optional.empty());
    }

    /** Checks the endpoint and the region. */
    public Source {
      var _ = new Endpoint(endpoint, region, credentials);
    }

    Endpoint api() {
      return new Endpoint(endpoint, region, credentials, trust);
    }
  }

  /**
   * How records are grouped into batches. The event of a batch never exceeds 6 MB, as on AWS.
   *
   * @param recordsMax 1 to 10,000
   * @param window how long a batch that is not full waits for more records, 0 to 300 s
   * @param events the kinds of changes to deliver; others are skipped
   * @param filters up to ten of Lambda's filter patterns, as JSON; if there are any, records that
   *     match none are skipped
   * @param parallelizationFactor how many batches of a shard may be in progress, 1 to 10; the
   *     records of an item stay in order
   */
  public record Batching(
      int recordsMax,
      Duration window,
      Set<EventName> events,
      List<String> filters,
      int parallelizationFactor) {
    /** 100 records, no window, all kinds of changes. */
    public static final Batching DEFAULT =
        new Batching(100, Duration.ZERO, EnumSet.allOf(EventName.class));

    /** Checks the ranges. */
    public Batching {
      require(recordsMax >= 1 && recordsMax <= 10_000, "the batch size must be 1 to 10000");
      require(
          !window.isNegative() && window.toMillis() <= 300_000,
          "the batch window must be 0 to 300 s");
      require(!events.isEmpty(), "no kind of event is selected");
      require(
          parallelizationFactor >= 1 && parallelizationFactor <= 10,
          "the parallelization factor must be 1 to 10");
      events = Set.copyOf(events);
      filters = List.copyOf(filters);
      var _ = RecordFilter.of(filters);
    }

    /** Without filter patterns, and with one batch of a shard at a time. */
    public Batching(int recordsMax, Duration window, Set<EventName> events) {
      this(recordsMax, window, events, List.of(), 1);
    }
  }

  /**
   * How to handle a batch that cannot be delivered. As on AWS, it is retried until it succeeds, its
   * retries are used up or its records are too old; then it is given up.
   *
   * @param retriesMax retries after the first attempt; empty for no limit
   * @param recordAgeMax records older than this are given up; empty for no limit
   * @param bisect whether to split a failed batch of several records into two, each delivered
   *     separately; splitting does not count as a retry
   * @param deliveryTimeout the time after which an attempt has failed
   * @param deadLetters a file for batches that were given up, one line of JSON each; if empty, they
   *     are only logged
   */
  public record Failures(
      OptionalInt retriesMax,
      Optional<Duration> recordAgeMax,
      boolean bisect,
      Duration deliveryTimeout,
      Optional<Path> deadLetters) {
    /** No limit on retries and age, no splitting, 60 s for an attempt. */
    public static final Failures DEFAULT =
        new Failures(
            OptionalInt.empty(), Optional.empty(), false, Duration.ofSeconds(60), Optional.empty());

    /** Checks the ranges. */
    public Failures {
      require(retriesMax.orElse(0) >= 0, "the number of retries is negative");
      recordAgeMax.ifPresent(age -> require(age.isPositive(), "the record age is not positive"));
      require(deliveryTimeout.isPositive(), "the delivery timeout is not positive");
    }
  }

  /**
   * Intervals and timeouts.
   *
   * @param pollInterval between two requests to a shard without new records
   * @param discoveryInterval between two searches for new shards
   * @param stopTimeout how long deliveries in progress may continue when the consumer stops
   */
  public record Pace(Duration pollInterval, Duration discoveryInterval, Duration stopTimeout) {
    /** Four requests per second for each shard, 10 s, 10 s. */
    public static final Pace DEFAULT =
        new Pace(Duration.ofMillis(250), Duration.ofSeconds(10), Duration.ofSeconds(10));

    /** Checks the ranges. */
    public Pace {
      require(pollInterval.toMillis() >= 1, "the poll interval must be at least 1 ms");
      require(discoveryInterval.toMillis() >= 1, "the discovery interval must be at least 1 ms");
      require(!stopTimeout.isNegative(), "the stop timeout is negative");
    }
  }

  static void requireHttp(URI uri, String what) {
    String scheme = uri.getScheme() == null ? "" : uri.getScheme();
    require(
        scheme.equals("http") || scheme.equals("https"),
        what + " is not http:// or https://: " + uri);
    require(uri.getHost() != null, what + " has no host: " + uri);
  }

  private static void require(boolean holds, String message) {
    if (!holds) {
      throw new IllegalArgumentException(message);
    }
  }
}
