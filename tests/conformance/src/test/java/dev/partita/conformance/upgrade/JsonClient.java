package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.partita.conformance.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/** Calls the APIs and the admin endpoint of a node. Apostrophes in bodies mean quotation marks. */
record JsonClient(HttpClient http, URI address) {
  static final ObjectMapper JSON = new ObjectMapper();
  static final String DYNAMODB = "DynamoDB_20120810.";
  static final String STREAMS = "DynamoDBStreams_20120810.";

  private static final String AUTHORIZATION =
      "AWS4-HMAC-SHA256 Credential=key/20260101/us-east-1/dynamodb/aws4_request,"
          + " SignedHeaders=host;x-amz-date;x-amz-target, Signature="
          + "0".repeat(64);

  /** Calls DynamoDB with an idempotent request, which must succeed. */
  JsonNode call(String operation, String body) {
    return retry(() -> invoke(DYNAMODB + operation, body));
  }

  JsonNode callStreams(String operation, String body) {
    return retry(() -> invoke(STREAMS + operation, body));
  }

  JsonNode get(String adminPath) {
    return retry(() -> send("GET", "/_partita/" + adminPath, ""));
  }

  JsonNode post(String adminPath, String body) {
    return retry(() -> send("POST", "/_partita/" + adminPath, body));
  }

  /** The values of a metric that has labels. */
  DoubleStream metric(String name) {
    return send("GET", "/_partita/metrics", "")
        .body()
        .lines()
        .filter(line -> line.startsWith(name + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))));
  }

  /** One attempt at an operation of any API. */
  HttpResponse<String> invoke(String target, String body) {
    return send(
        request("POST", "/", body)
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("X-Amz-Target", target)
            .header("X-Amz-Date", "20260101T000000Z")
            .header("Authorization", AUTHORIZATION));
  }

  /** One attempt at any route. */
  HttpResponse<String> send(String method, String path, String body) {
    return send(request(method, path, body).header("Content-Type", "application/json"));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    try {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  private HttpRequest.Builder request(String method, String path, String body) {
    return HttpRequest.newBuilder(address.resolve(path))
        .timeout(Patience.MAX)
        .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
  }

  /** Whether an election or an unfinished transaction can cause this response. */
  static boolean isRetryable(HttpResponse<String> response) {
    return response.statusCode() >= 500
        || response.body().contains("TransactionConflict")
        || response.body().contains("TransactionInProgress");
  }

  private static JsonNode retry(Supplier<HttpResponse<String>> attempt) {
    long start = System.nanoTime();
    HttpResponse<String> response = attempt.get();
    while (isRetryable(response) && System.nanoTime() - start < Patience.MAX.toNanos()) {
      Patience.pause();
      response = attempt.get();
    }
    assertEquals(200, response.statusCode(), response.body());
    return parse(response.body());
  }

  static JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }
}
