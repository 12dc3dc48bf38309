package dev.partita.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.HttpSigner;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;

/** The signer must agree with the AWS SDK's. */
class SignatureV4Test {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://db.example:8000/_partita/status",
        "https://db.example:443/_partita/heat?table=a%20b%2A~%C3%A4&region=x",
        "http://127.0.0.1/_partita/backup/list?b=2&a-b=&a=1"
      })
  void signsLikeTheSdk(String url) throws Exception {
    Instant now = Instant.parse("2026-03-01T23:59:59Z");
    byte[] body = "{}".getBytes(StandardCharsets.UTF_8);
    URI address = URI.create(url);
    SdkHttpRequest expected =
        AwsV4HttpSigner.create()
            .sign(sign ->
                sign.identity(AwsCredentialsIdentity.create("key", "secret"))
                    .request(
                        SdkHttpRequest.builder().method(SdkHttpMethod.POST).uri(address).build())
                    .payload(ContentStreamProvider.fromByteArray(body))
                    .putProperty(HttpSigner.SIGNING_CLOCK, Clock.fixed(now, ZoneOffset.UTC))
                    .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "partita")
                    .putProperty(AwsV4HttpSigner.REGION_NAME, "eu-west-1"))
            .request();
    // The SDK also signs the hash of the body as a header, so the parts are compared.
    TreeMap<String, String> headers = new TreeMap<>();
    expected.forEachHeader(
        (name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    String authorization = headers.remove("authorization");
    String time = SignatureV4.TIME.format(now);
    SignatureV4 signer =
        new SignatureV4(
            new Credentials("key", "secret", Optional.empty()), time, "eu-west-1", "partita");
    String head =
        SignatureV4.canonicalHead(
            "POST", address.getPath(), SignatureV4.canonicalQuery(address.getRawQuery()), headers);
    String signature = signer.sign(signer.stringToSign(time, head, body));
    assertEquals(
        authorization, signer.authorization(String.join(";", headers.keySet()), signature));
  }
}
