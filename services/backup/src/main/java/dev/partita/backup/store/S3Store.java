package dev.partita.backup.store;

import dev.partita.backup.store.ObjectStoreException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** One S3 bucket. */
final class S3Store implements ObjectStore {
  private interface Call<T> {
    T with(S3Client client) throws IOException;
  }

  private final S3Stores stores;
  private final ObjectStores.Bucket bucket;

  S3Store(S3Stores stores, ObjectStores.Bucket bucket) {
    this.stores = stores;
    this.bucket = bucket;
  }

  static S3Client connect(@Nullable URI endpoint, String region) {
    // Many compatible stores reject trailing checksums. Content-MD5 protects uploads instead.
    return AwsClients.build(
        S3Client.builder()
            .forcePathStyle(endpoint != null)
            .crossRegionAccessEnabled(endpoint == null)
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED),
        endpoint,
        region);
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
      return call(key, client -> unquote(client.putObject(request, body).eTag()));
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
    GetObjectRequest request =
        get(key).range("bytes=" + offset + "-" + (offset + Math.max(1, length) - 1)).build();
    return call(
        key,
        client -> {
          try (ResponseInputStream<GetObjectResponse> content = client.getObject(request)) {
            Long sent = content.response().contentLength();
            if (sent == null
                || (offset > 0 && sent > 0 && content.response().contentRange() == null)) {
              throw new IOException(url(key) + ": the store does not support range requests");
            }
            byte[] bytes = new byte[Math.clamp(sent, 0, length)];
            if (content.readNBytes(bytes, 0, bytes.length) < bytes.length) {
              throw new IOException(url(key) + ": the response was truncated");
            }
            return bytes;
          } catch (S3Exception failed) {
            if (failed.statusCode() == 416) {
              return new byte[0]; // The range starts after the end.
            }
            throw failed;
          }
        });
  }

  @Override
  public InputStream open(Entry object) throws IOException {
    GetObjectRequest request = get(object.key()).ifMatch('"' + object.etag() + '"').build();
    ResponseInputStream<GetObjectResponse> content =
        call(object.key(), client -> client.getObject(request));
    return new ObjectStream(object, content, content::abort);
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
    return call(
        prefix,
        client -> {
          // A page can be empty although more follow.
          for (ListObjectsV2Response page : client.listObjectsV2Paginator(request)) {
            if (!page.contents().isEmpty()) {
              return page.contents().stream()
                  .map(object -> new Entry(object.key(), object.size(), unquote(object.eTag())))
                  .toList();
            }
          }
          return List.of();
        });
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

  private <T> T call(String key, Call<T> call) throws IOException {
    // A proxy or a store that normalizes paths would resolve this to another bucket.
    if (("/" + key + "/").contains("/../")) {
      throw new ObjectStoreException(Reason.ACCESS_DENIED, url(key) + ": '..' is not allowed");
    }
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
