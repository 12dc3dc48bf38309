package dev.partita.backup.store;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.S3Client;

/** Buckets of Amazon S3 or a compatible store. The SDK loads on the first request. */
public final class S3Stores implements ObjectStores {
  private static final int WARNINGS_MAX = 100;

  private final Set<String> unencrypted = new HashSet<>();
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

  /** Once for each bucket: the API reports AES256 even if the request named no encryption. */
  synchronized void warnUnencrypted(String bucket) {
    if (unencrypted.size() < WARNINGS_MAX && unencrypted.add(bucket)) {
      LoggerFactory.getLogger(S3Stores.class)
          .warn(
              "The object store did not confirm that it encrypts files in bucket {}; enable the"
                  + " bucket's default encryption",
              bucket);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (client != null) {
      client.close();
    }
  }
}
