package dev.partita.backup.store;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;

/** Buckets of Amazon S3 or a compatible store. The SDK loads on the first request. */
public final class S3Stores implements ObjectStores {
  private final @Nullable URI endpoint;
  private final String region;
  private final String archiveBucket;
  private final String accountId;
  private final Duration idleTimeout;
  private @Nullable S3Client client;
  private boolean closed;

  /** False once the store has rejected DeleteObjects. */
  volatile boolean deletesBatches = true;

  /**
   * @param endpoint null for AWS
   * @param accountId this server's account, which S3 does not know: as a bucket's owner it means
   *     the default
   */
  public S3Stores(@Nullable URI endpoint, String region, String archiveBucket, String accountId) {
    this(endpoint, region, archiveBucket, accountId, AwsClients.IDLE_TIMEOUT);
  }

  S3Stores(
      @Nullable URI endpoint,
      String region,
      String archiveBucket,
      String accountId,
      Duration idleTimeout) {
    this.idleTimeout = idleTimeout;
    this.endpoint = endpoint;
    this.region = region;
    this.archiveBucket = archiveBucket;
    this.accountId = accountId;
  }

  @Override
  public void require() {}

  @Override
  public ObjectStore archive() {
    return new S3Store(this, new Bucket(archiveBucket, null, null, null));
  }

  @Override
  public ObjectStore bucket(Bucket bucket) {
    ObjectStore rejected = RejectingStore.forName(bucket.name(), archiveBucket);
    if (rejected != null) {
      return rejected;
    }
    String owner = accountId.equals(bucket.owner()) ? null : bucket.owner();
    return new S3Store(
        this, new Bucket(bucket.name(), owner, bucket.sseAlgorithm(), bucket.kmsKeyId()));
  }

  synchronized S3Client client() throws IOException {
    if (closed) {
      throw new IOException("the object store is closed");
    }
    if (client == null) {
      client = S3Store.connect(endpoint, region, idleTimeout);
    }
    return client;
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (client != null) {
      client.close();
    }
  }
}
