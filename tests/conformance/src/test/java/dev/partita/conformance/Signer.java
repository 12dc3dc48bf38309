package dev.partita.conformance;

import java.net.http.HttpRequest;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;

/** Signs raw requests with the SDK's signer. */
public record Signer(AwsCredentials key) {
  /** For a server that checks no signatures. */
  public static final Signer OPEN = new Signer(AwsBasicCredentials.create("key", "secret"));

  /** Whether an error says that the clocks of client and server differ too much. */
  public static boolean isSkewed(String error) {
    return error.contains("Signature expired") || error.contains("Signature not yet current");
  }

  /** Signs a request to DynamoDB or the admin API; {@link #OPEN} leaves it unchanged. */
  public HttpRequest sign(HttpRequest request, String body) {
    if (equals(OPEN)) {
      return request;
    }
    SdkHttpRequest.Builder unsigned =
        SdkHttpRequest.builder()
            .uri(request.uri())
            .method(SdkHttpMethod.fromValue(request.method()));
    Optional<String> target = request.headers().firstValue("X-Amz-Target");
    target.ifPresent(value -> unsigned.putHeader("X-Amz-Target", value));
    HttpRequest.Builder signed = HttpRequest.newBuilder(request, (_, _) -> true);
    AwsV4HttpSigner.create()
        .sign(r ->
            r.identity(key)
                .request(unsigned.build())
                .payload(ContentStreamProvider.fromUtf8String(body))
                .putProperty(AwsV4HttpSigner.REGION_NAME, "us-east-1")
                .putProperty(
                    AwsV4HttpSigner.SERVICE_SIGNING_NAME,
                    target.isPresent() ? "dynamodb" : "partita"))
        .request()
        .forEachHeader((name, values) -> {
          if (!name.equalsIgnoreCase("Host")) {
            signed.setHeader(name, values.getFirst());
          }
        });
    return signed.build();
  }
}
