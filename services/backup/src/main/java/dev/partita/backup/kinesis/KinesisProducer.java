package dev.partita.backup.kinesis;

import dev.partita.backup.store.AwsClients;
import dev.partita.base.arn.Arn;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.KinesisException;
import software.amazon.awssdk.services.kinesis.model.LimitExceededException;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResultEntry;

/** The calls to Kinesis. Thread-safe. */
final class KinesisProducer implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(KinesisProducer.class);
  static final int RECORD_BYTES_MAX = 1 << 20;
  private final KinesisClient client;

  KinesisProducer(@Nullable URI endpoint, String region) {
    if (endpoint != null) {
      // kinesalite accepts CBOR but then returns unreadable data. The SDK has no per-client switch.
      System.setProperty("aws.cborEnabled", "false");
    }
    // The SDK's backoff would hold a thread and a batch for seconds. One immediate retry replaces a
    // stale connection.
    RetryStrategy retries =
        AwsRetryStrategy.standardRetryStrategy().toBuilder()
            .maxAttempts(2)
            .backoffStrategy(BackoffStrategy.retryImmediately())
            .throttlingBackoffStrategy(BackoffStrategy.retryImmediately())
            .build();
    client = AwsClients.build(KinesisClient.builder(), endpoint, region, retries);
  }

  /** Whether the stream exists and is accessible; throws if that is unknown. */
  boolean canUse(String arn) throws IOException {
    try {
      client.listShards(request -> request.streamARN(arn).streamName(name(arn)).maxResults(1));
      return true;
    } catch (SdkException | UncheckedIOException failed) {
      // Kinesis throttles ListShards with LimitExceededException.
      if (failed instanceof KinesisException rejected
          && rejected.statusCode() < 500
          && !rejected.isThrottlingException()
          && !(rejected instanceof LimitExceededException)) {
        LOGGER.warn(
            "Kinesis rejected ListShards for {}: {}",
            arn,
            rejected.toString().replaceAll("\\p{Cc}", "?"));
        return false;
      }
      throw new IOException(arn + ": " + failed.getMessage(), failed);
    }
  }

  /** Sends one batch, and returns a result for each record. Throws if none was accepted. */
  List<PutRecordsResultEntry> send(String arn, List<KinesisRecord> records) throws IOException {
    List<PutRecordsRequestEntry> batch = new ArrayList<>();
    for (KinesisRecord record : records) {
      batch.add(
          PutRecordsRequestEntry.builder()
              .partitionKey(record.partitionKey())
              .data(SdkBytes.fromByteArrayUnsafe(record.data()))
              .build());
    }
    List<PutRecordsResultEntry> results;
    try {
      results =
          client
              .putRecords(request -> request.streamARN(arn).streamName(name(arn)).records(batch))
              .records();
    } catch (SdkException | UncheckedIOException failed) {
      throw new IOException(arn + ": " + failed.getMessage(), failed);
    }
    if (results.size() != batch.size()) {
      throw new IOException(arn + ": the response does not match the request");
    }
    if (results.stream().allMatch(result -> result.errorCode() != null)) {
      throw new IOException(arn + ": all records were rejected: " + results.getFirst().errorCode());
    }
    return results;
  }

  /** Compatible services often know streams only by name. */
  private static String name(String arn) {
    return Objects.requireNonNull(Arn.parse(arn), arn).resourceId();
  }

  @Override
  public void close() {
    client.close();
  }
}
