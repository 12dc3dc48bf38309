package dev.partita.conformance.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** A raw HTTP request, with a signer that shares no code with the server. */
final class Call {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  private final URI endpoint;
  private final String method;
  private final String target;
  private final Map<String, String> headers = new TreeMap<>();
  private byte[] body = new byte[0];

  Call(URI endpoint, String method, String target) {
    this.endpoint = endpoint;
    this.method = method;
    this.target = target;
  }

  static Call dynamoDb(URI endpoint, String operation, String json) {
    boolean isForStreams =
        Set.of("ListStreams", "DescribeStream", "GetShardIterator", "GetRecords")
            .contains(operation);
    return json(
        endpoint, (isForStreams ? "DynamoDBStreams" : "DynamoDB") + "_20120810." + operation, json);
  }

  static Call json(URI endpoint, String target, String json) {
    return new Call(endpoint, "POST", "/")
        .header("x-amz-target", target)
        .body("application/x-amz-json-1.0", json);
  }

  static Call form(URI endpoint, String form) {
    return new Call(endpoint, "POST", "/").body("application/x-www-form-urlencoded", form);
  }

  static Call admin(URI endpoint, String command, String json) {
    return new Call(endpoint, "POST", "/_partita/" + command).body("application/json", json);
  }

  Call header(String name, String value) {
    headers.put(name, value);
    return this;
  }

  Call body(String type, String text) {
    return header("content-type", type).body(text.getBytes(StandardCharsets.UTF_8));
  }

  Call body(byte[] bytes) {
    body = bytes;
    return this;
  }

  /** Signs all headers that are set by now. The query must be in canonical form. */
  Call signed(AwsCredentials key, String service) {
    return signed(key, service, "us-east-1");
  }

  Call signed(AwsCredentials key, String service, String region) {
    String time = Instant.now().toString().replaceAll("[-:]|\\.\\d+", "");
    headers.put("x-amz-date", time);
    if (key instanceof AwsSessionCredentials session) {
      headers.put("x-amz-security-token", session.sessionToken());
    }
    Map<String, String> signed = new TreeMap<>(headers);
    signed.put("host", endpoint.getAuthority());
    String[] parts = (target + "?").split("\\?", -1);
    StringBuilder canonical = new StringBuilder(method + "\n" + parts[0] + "\n" + parts[1] + "\n");
    signed.forEach((name, value) -> canonical.append(name + ":" + value + "\n"));
    String names = String.join(";", signed.keySet());
    canonical.append("\n" + names + "\n" + sha256(body));
    String scope = time.substring(0, 8) + "/" + region + "/" + service + "/aws4_request";
    byte[] mac = ("AWS4" + key.secretAccessKey()).getBytes(StandardCharsets.UTF_8);
    for (String part : scope.split("/", -1)) {
      mac = hmac(mac, part);
    }
    String hash = sha256(canonical.toString().getBytes(StandardCharsets.UTF_8));
    mac = hmac(mac, "AWS4-HMAC-SHA256\n" + time + "\n" + scope + "\n" + hash);
    return header(
        "authorization",
        "AWS4-HMAC-SHA256 Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(key.accessKeyId(), scope, names, HexFormat.of().formatHex(mac)));
  }

  private static String sha256(byte[] bytes) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    } catch (GeneralSecurityException required) {
      throw new IllegalStateException(required);
    }
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException required) {
      throw new IllegalStateException(required);
    }
  }

  HttpResponse<String> send() {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(endpoint + target))
            .timeout(Patience.MAX)
            .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
    headers.forEach(request::header);
    try {
      return HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  int status() {
    return send().statusCode();
  }

  /** Sends it and asserts the status and a part of the body. */
  void expect(int status, String text) {
    HttpResponse<String> response = send();
    String what = this + ": " + response.statusCode() + " " + response.body();
    assertEquals(status, response.statusCode(), what);
    assertTrue(response.body().contains(text), what);
  }

  /** The head as it is sent, without its last empty line. */
  String head() {
    StringBuilder head = new StringBuilder(method + " " + target + " HTTP/1.1\r\n");
    head.append("host: " + endpoint.getAuthority() + "\r\ncontent-length: " + body.length + "\r\n");
    headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
    return head.toString();
  }

  @Override
  public String toString() {
    return method + " " + target + " " + headers.get("x-amz-target");
  }
}
