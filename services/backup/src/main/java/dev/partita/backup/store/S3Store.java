package dev.partita.backup.store;

import dev.partita.backup.store.ObjectStoreException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteObjectsRequest;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** One S3 bucket. */
final class S3Store implements ObjectStore {
  private static final int EMPTY_PAGES_MAX = 10_000;
  private static final int BATCH_KEYS_MAX = 1_000;

  /** How stores without DeleteObjects, or without its checksum, reject it. */
  private static final Set<Integer> BATCH_UNSUPPORTED = Set.of(400, 403, 404, 405, 501);

  private interface Call<T> {
    T with(S3Client client) throws IOException;
  }

  private final S3Stores stores;
  private final ObjectStores.Bucket bucket;

  S3Store(S3Stores stores, ObjectStores.Bucket bucket) {
    this.stores = stores;
    this.bucket = bucket;
  }

  static S3Client connect(@Nullable URI endpoint, String region, Duration idleTimeout) {
    // Many compatible stores reject trailing checksums. Content-MD5 protects uploads instead.
    return AwsClients.build(
        S3Client.builder()
            .forcePathStyle(endpoint != null)
            .crossRegionAccessEnabled(endpoint == null)
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED),
        endpoint,
        region,
        idleTimeout);
  }

  @Override
  public String put(String key, byte[] content, int length) throws IOException {
    PutObjectRequest request =
        PutObjectRequest.builder()
            .bucket(bucket.name())
            .expectedBucketOwner(bucket.owner())
            .key(key)
            .serverSideEncryption(
                "KMS".equals(bucket.sseAlgorithm()) ? "aws:kms" : bucket.sseAlgorithm())
            .ssekmsKeyId(bucket.kmsKeyId())
            .contentMD5(Base64.getEncoder().encodeToString(Md5.of(content, length)))
            .build();
    RequestBody body =
        RequestBody.fromContentProvider(
            () -> new ByteArrayInputStream(content, 0, length), length, "application/octet-stream");
    try {
      PutObjectResponse response = call(key, client -> client.putObject(request, body));
      if (bucket.sseAlgorithm() != null && response.serverSideEncryptionAsString() == null) {
        throw new ObjectStoreException(
            ObjectStoreException.Reason.UNSUPPORTED,
            "The object store did not confirm the encryption that S3SseAlgorithm asks for");
      }
      return unquote(response.eTag());
    } catch (IOException failed) {
      if (failed.getCause() instanceof S3Exception rejected && rejected.statusCode() == 404) {
        // The JDK drops the body of a response to Expect: 100-continue. A listing gets the code.
        list(key, null);
      }
      throw failed;
    }
  }

  @Override
  public byte[] read(String key, long offset, int length) throws IOException {
    ResponseInputStream<GetObjectResponse> first;
    try {
      first = range(key, null, offset, offset + Math.max(1, length));
    } catch (IOException failed) {
      if (failed.getCause() instanceof S3Exception rejected && rejected.statusCode() == 416) {
        return new byte[0]; // The range starts after the end.
      }
      throw failed;
    }
    byte[] bytes = new byte[Math.clamp(first.response().contentLength(), 0, length)];
    String etag = first.response().eTag();
    try (InputStream body =
        new ResumingBody(
            url(key),
            first,
            bytes.length,
            position -> range(key, etag, offset + position, offset + bytes.length))) {
      body.readNBytes(bytes, 0, bytes.length);
    }
    return bytes;
  }

  /** Requests the bytes from {@code start} to before {@code end}; the response has a length. */
  private ResponseInputStream<GetObjectResponse> range(
      String key, @Nullable String etag, long start, long end) throws IOException {
    GetObjectRequest request =
        get(key).ifMatch(etag).range("bytes=" + start + "-" + (end - 1)).build();
    ResponseInputStream<GetObjectResponse> content = call(key, client -> client.getObject(request));
    Long sent = content.response().contentLength();
    String range = content.response().contentRange();
    if (sent == null
        || (sent > 0 && (range == null ? start > 0 : !range.startsWith("bytes " + start + "-")))) {
      content.abort();
      throw unsupported(key, "does not support range requests");
    }
    return content;
  }

  @Override
  public InputStream open(Entry object) throws IOException {
    String key = object.key();
    String etag = '"' + object.etag() + '"';
    GetObjectRequest request = get(key).ifMatch(etag).build();
    ResponseInputStream<GetObjectResponse> first = call(key, client -> client.getObject(request));
    Long sent = first.response().contentLength();
    if (sent != null && sent != object.bytes()) {
      first.abort();
      throw new ObjectStoreException(
          Reason.MODIFIED,
          "%s has %d bytes, but was listed with %d".formatted(url(key), sent, object.bytes()));
    }
    return new ResumingBody(
        url(key), first, object.bytes(), position -> range(key, etag, position, object.bytes()));
  }

  private GetObjectRequest.Builder get(String key) {
    return GetObjectRequest.builder()
        .bucket(bucket.name())
        .expectedBucketOwner(bucket.owner())
        .key(key);
  }

  @Override
  public List<Entry> list(String prefix, @Nullable String afterKey) throws IOException {
    ListObjectsV2Request request =
        ListObjectsV2Request.builder()
            .bucket(bucket.name())
            .expectedBucketOwner(bucket.owner())
            .prefix(prefix)
            .startAfter(afterKey)
            .build();
    List<Entry> page = call(prefix, client -> firstPage(client, request));
    // Only this is certain: some stores sort keys by folders, not by bytes.
    if (page.stream().anyMatch(entry -> entry.key().equals(afterKey))) {
      throw unsupported(prefix, "ignores start-after in listings");
    }
    return page;
  }

  /** A page can be empty although more follow, as after many deletions in a versioned bucket. */
  private List<Entry> firstPage(S3Client client, ListObjectsV2Request request) throws IOException {
    Set<String> tokens = new HashSet<>();
    for (ListObjectsV2Response page : client.listObjectsV2Paginator(request)) {
      if (!page.contents().isEmpty()) {
        return page.contents().stream()
            .map(object -> new Entry(object.key(), object.size(), unquote(object.eTag())))
            .toList();
      }
      if (!tokens.add(page.nextContinuationToken()) || tokens.size() > EMPTY_PAGES_MAX) {
        throw unsupported(request.prefix(), "keeps returning empty pages of a listing");
      }
    }
    return List.of();
  }

  private ObjectStoreException unsupported(String key, String fault) {
    return new ObjectStoreException(Reason.UNSUPPORTED, url(key) + ": the store " + fault);
  }

  @Override
  public void delete(String key) throws IOException {
    try {
      call(
          key,
          client ->
              client.deleteObject(request ->
                  request.bucket(bucket.name()).expectedBucketOwner(bucket.owner()).key(key)));
    } catch (ObjectStoreException failed) {
      if (failed.reason() != Reason.NO_SUCH_KEY) {
        throw failed;
      }
    }
  }

  @Override
  public void deleteAll(List<String> keys) throws IOException {
    for (int first = 0; first < keys.size(); first += BATCH_KEYS_MAX) {
      List<String> batch = keys.subList(first, Math.min(keys.size(), first + BATCH_KEYS_MAX));
      // Single requests report the cause of a failure.
      ObjectStore.super.deleteAll(
          batch.size() > 1 && stores.deletesBatches ? deleteBatch(batch) : batch);
    }
  }

  /** Returns the keys whose deletion the store has not confirmed. */
  private List<String> deleteBatch(List<String> keys) throws IOException {
    for (String key : keys) {
      checkPath(key);
    }
    DeleteObjectsRequest request =
        DeleteObjectsRequest.builder()
            .bucket(bucket.name())
            .expectedBucketOwner(bucket.owner())
            .delete(batch ->
                batch.objects(
                    keys.stream().map(key -> ObjectIdentifier.builder().key(key).build()).toList()))
            .build();
    Set<String> deleted = new HashSet<>();
    call(
        keys.getFirst(),
        client -> {
          try {
            client.deleteObjects(request).deleted().forEach(object -> deleted.add(object.key()));
          } catch (S3Exception rejected) {
            if (!BATCH_UNSUPPORTED.contains(rejected.statusCode())) {
              throw rejected;
            }
            stores.deletesBatches = false;
          }
          return deleted;
        });
    return keys.stream().filter(key -> !deleted.contains(key)).toList();
  }

  private void checkPath(String key) throws ObjectStoreException {
    // A proxy or a store that normalizes paths would resolve this to another bucket.
    if (("/" + key + "/").contains("/../")) {
      throw new ObjectStoreException(Reason.ACCESS_DENIED, url(key) + ": '..' is not allowed");
    }
  }

  private <T> T call(String key, Call<T> call) throws IOException {
    checkPath(key);
    try {
      return call.with(stores.client());
    } catch (SdkException | UncheckedIOException failed) {
      String message = url(key) + ": " + failed.getMessage();
      Reason reason = failed instanceof S3Exception rejected ? reason(rejected) : null;
      throw reason == null
          ? new IOException(message, failed)
          : new ObjectStoreException(reason, message);
    }
  }

  /** Returns null if a retry may succeed. */
  private static @Nullable Reason reason(S3Exception failed) {
    String code =
        failed.awsErrorDetails() == null
            ? ""
            : Objects.toString(failed.awsErrorDetails().errorCode(), "");
    return switch (code) {
      case "NoSuchKey" -> Reason.NO_SUCH_KEY;
      case "InvalidObjectState" -> Reason.COLD_STORAGE;
      case "NoSuchBucket", "InvalidBucketName" -> Reason.NO_SUCH_BUCKET;
      case "KMS.NotFoundException", "KMS.DisabledException" -> Reason.KMS_KEY_NOT_FOUND;
      case "InvalidArgument", "KeyTooLongError", "NotImplemented" -> Reason.ACCESS_DENIED;
      case "RequestTimeTooSkewed", "QuotaExceeded" -> null;
      default ->
          switch (failed.statusCode()) {
            case 401, 403 -> Reason.ACCESS_DENIED;

            case 412 -> Reason.MODIFIED;
            default -> null;
          };
    };
  }

  private String url(String key) {
    return "s3://" + bucket.name() + "/" + key;
  }

  private static String unquote(@Nullable String etag) {
    return etag == null ? "" : etag.replace("\"", "");
  }
}
