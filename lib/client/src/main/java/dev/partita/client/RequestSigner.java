package dev.partita.client;

import java.net.URI;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/**
 * Makes the headers of a request: signed with Signature Version 4, or with a placeholder signature.
 */
public sealed interface RequestSigner {
  /** The content type of every request. */
  String CONTENT_TYPE = "application/x-amz-json-1.0";

  /**
   * Returns all headers of the request; Host may be among them.
   *
   * @param target the value of X-Amz-Target
   * @throws java.io.UncheckedIOException if expired keys cannot be renewed
   */
  Map<String, List<String>> sign(String target, byte[] body);

  /** The signer for an endpoint. */
  static RequestSigner of(Endpoint endpoint) {
    return endpoint
        .credentials()
        .<RequestSigner>map(credentials ->
            credentials.renewal().isPresent()
                ? new Renewing(endpoint.address(), endpoint.region(), credentials)
                : new Signed(endpoint.address(), endpoint.region(), identity(credentials)))
        .orElseGet(() -> new Unsigned(endpoint.region()));
  }

  private static AwsCredentialsIdentity identity(Credentials credentials) {
    String id = credentials.accessKeyId();
    String secret = credentials.secretAccessKey();
    return credentials
        .sessionToken()
        .<AwsCredentialsIdentity>map(
            token -> AwsSessionCredentialsIdentity.create(id, secret, token))
        .orElseGet(() -> AwsCredentialsIdentity.create(id, secret));
  }

  /** Signs with the signer of the AWS SDK. */
  record Signed(URI endpoint, String region, AwsCredentialsIdentity identity)
      implements RequestSigner {
    @Override
    public Map<String, List<String>> sign(String target, byte[] body) {
      SdkHttpRequest request =
          SdkHttpRequest.builder()
              .method(SdkHttpMethod.POST)
              .uri(endpoint)
              .encodedPath("/")
              .putHeader("Content-Type", CONTENT_TYPE)
              .putHeader("X-Amz-Target", target)
              .build();
      return AwsV4HttpSigner.create()
          .sign(sign ->
              sign.identity(identity)
                  .request(request)
                  .payload(ContentStreamProvider.fromByteArray(body))
                  .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "dynamodb")
                  .putProperty(AwsV4HttpSigner.REGION_NAME, region))
          .request()
          .headers();
    }
  }

  /** Signs each request with the keys that are valid then. */
  record Renewing(URI endpoint, String region, Credentials credentials) implements RequestSigner {
    @Override
    public Map<String, List<String>> sign(String target, byte[] body) {
      return new Signed(endpoint, region, identity(credentials.current())).sign(target, body);
    }
  }

  /** Sends a placeholder signature, for endpoints that do not check it. */
  record Unsigned(String region) implements RequestSigner {
    private static final String DATE = "20260101";
    static final String TIME = DATE + "T000000Z";

    @Override
    public Map<String, List<String>> sign(String target, byte[] body) {
      return Map.of(
          "Content-Type",
          List.of(CONTENT_TYPE),
          "X-Amz-Date",
          List.of(TIME),
          "X-Amz-Target",
          List.of(target),
          "Authorization",
          List.of(
              "AWS4-HMAC-SHA256 Credential=partita/"
                  + DATE
                  + "/"
                  + region
                  + "/dynamodb/aws4_request, SignedHeaders=content-type;host;x-amz-date;"
                  + "x-amz-target, Signature="
                  + "0".repeat(64)));
    }
  }
}
