package dev.partita.conformance;

import dev.partita.testing.reference.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Sends request bodies unchanged, valid or not, and returns responses unchanged. */
public final class RawClient implements AutoCloseable {
  static final String TARGET_PREFIX = "DynamoDB_20120810.";
  static final String STREAMS_TARGET_PREFIX = "DynamoDBStreams_20120810.";
  private static final String SCALING_TARGET_PREFIX = "AnyScaleFrontendService.";
  public static final String AUTHORIZATION =
      "AWS4-HMAC-SHA256 Credential=key/20260101/us-east-1/dynamodb/aws4_request,"
          + " SignedHeaders=host;x-amz-date;x-amz-target, Signature="
          + "0".repeat(64);

  private static final int UNAVAILABLE = 503;

  private final URI address;

  /** Whether requests are repeated while a cluster elects a leader; see {@link SdkClients}. */
  private final boolean waitsForLeaders;

  private final HttpClient client;

  public RawClient(URI address) {
    this(address, false, HttpClient.newBuilder());
  }

  RawClient(URI address, SSLContext tls) {
    this(address, false, HttpClient.newBuilder().sslContext(tls));
  }

  private RawClient(URI address, boolean waitsForLeaders, HttpClient.Builder http) {
    this.client = http.version(HttpClient.Version.HTTP_1_1).connectTimeout(Patience.MAX).build();
    this.address = address;
    this.waitsForLeaders = waitsForLeaders;
  }

  /** Repeats requests that a cluster has surely not carried out. */
  public static RawClient ofCluster(URI address) {
    return new RawClient(address, true, HttpClient.newBuilder());
  }

  /** A response. The bytes are as sent, possibly compressed. */
  public record Answer(int status, HttpHeaders headers, byte[] bytes) {
    public String text() {
      return new String(bytes, StandardCharsets.UTF_8);
    }

    public Json.ObjectOf json() {
      return (Json.ObjectOf) Json.parse(text());
    }

    /** The error's short name; empty if there is none. */
    public String errorType() {
      String type = json().text("__type").orElse("");
      return type.substring(type.indexOf('#') + 1);
    }

    public String message() {
      Json.ObjectOf json = json();
      return json.text("message").or(() -> json.text("Message")).orElse("");
    }

    public Optional<String> header(String name) {
      return headers.firstValue(name);
    }

    /** Status, type and message of an error in one line, to compare all three together. */
    public String error() {
      return status + " " + errorType() + ": " + message();
    }
  }

  /** Posts a body to an operation. Apostrophes mean quotation marks. */
  public Answer post(String operation, String body) {
    return send(operation, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8), Map.of());
  }

  /** Like {@link #post}, for an operation of DynamoDB Streams. */
  public Answer postToStreams(String operation, String body) {
    return send(
        operation,
        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
        Map.of("X-Amz-Target", STREAMS_TARGET_PREFIX + operation));
  }

  /** Like {@link #post}, for an operation of Application Auto Scaling. */
  Answer postToScaling(String operation, String body) {
    return send(
        operation,
        body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
        Map.of(
            "X-Amz-Target",
            SCALING_TARGET_PREFIX + operation,
            "Content-Type",
            "application/x-amz-json-1.1"));
  }

  /** Like {@link #post}, for a path under the admin endpoint's. */
  public Answer postToAdmin(String path, String body) {
    return send(
        HttpRequest.newBuilder(address.resolve("/_partita/" + path))
            .timeout(Patience.MAX)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
            .build());
  }

  /** Reads a path under the admin endpoint's. */
  public Answer getFromAdmin(String path) {
    return send(
        HttpRequest.newBuilder(address.resolve("/_partita/" + path)).timeout(Patience.MAX).build());
  }

  /** Posts a body with additional headers. */
  Answer send(String operation, byte[] body, Map<String, String> headers) {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(address)
            .timeout(Patience.MAX)
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("X-Amz-Target", TARGET_PREFIX + operation)
            .header("X-Amz-Date", "20260101T000000Z")
            .header("Authorization", AUTHORIZATION)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    headers.forEach(builder::setHeader);
    HttpRequest request = builder.build();
    List<Answer> answers = new ArrayList<>();
    Patience.await(
        "an answer of a leader",
        () -> {
          answers.add(send(request));
          return !waitsForLeaders || answers.getLast().status() != UNAVAILABLE;
        });
    return answers.getLast();
  }

  /** Sends any request. */
  Answer send(HttpRequest request) {
    try {
      HttpResponse<byte[]> response = exchange(request);
      return new Answer(response.statusCode(), response.headers(), response.body());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  /** Retries once if the client's own pool has consumed the response (see JDK-8357639). */
  private HttpResponse<byte[]> exchange(HttpRequest request)
      throws IOException, InterruptedException {
    try {
      return client.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (IOException failed) {
      for (Throwable cause = failed; cause != null; cause = cause.getCause()) {
        if ("Unexpected cleanup triggered for non pooled connection".equals(cause.getMessage())) {
          System.err.println("repeating a request whose response the JDK has lost: " + request);
          return client.send(request, HttpResponse.BodyHandlers.ofByteArray());
        }
      }
      throw failed;
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
