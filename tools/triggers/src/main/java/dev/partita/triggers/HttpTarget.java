package dev.partita.triggers;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Sends each batch in a POST request, as the event that a Lambda function would receive. A status
 * of 200 to 299 means success, unless the response has the header {@code X-Amz-Function-Error},
 * with which Lambda reports that a function failed. Redirects are not followed.
 */
public final class HttpTarget implements TriggerHandler, AutoCloseable {
  private static final int ANSWER_BYTES_MAX = 1 << 20;
  private static final int EXCERPT_BYTES = 1000;

  private final URI url;
  private final Map<String, String> headers;
  private final boolean reportsItemFailures;
  private final Duration timeout;
  private final BoundedHttp http = new BoundedHttp();

  /**
   * Sends requests to {@code url}.
   *
   * @param headers sent with every request in addition to Content-Type
   * @param reportsItemFailures whether the response's body lists the failed records: {@code
   *     {"batchItemFailures":[{"itemIdentifier":"SEQUENCE NUMBER"}]}}
   * @param timeout of a request, including its response
   * @throws IllegalArgumentException if the URL or a header is invalid
   */
  public HttpTarget(
      URI url, Map<String, String> headers, boolean reportsItemFailures, Duration timeout) {
    TriggerSettings.requireHttp(url, "the URL");
    this.url = url;
    this.headers = Map.copyOf(headers);
    this.reportsItemFailures = reportsItemFailures;
    this.timeout = timeout;
    request(new byte[0]);
  }

  /** The URL without the parts that may be secret. */
  String origin() {
    return url.getScheme() + "://" + url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
  }

  /** The URL and the headers that may select a receiver. A renewed token selects no other. */
  List<String> address() {
    Stream<String> selecting =
        headers.entrySet().stream()
            .filter(header -> !header.getKey().equalsIgnoreCase("Authorization"))
            .map(header -> header.getKey().toLowerCase(Locale.ROOT) + ":" + header.getValue());
    return Stream.concat(Stream.of(url.toString()), selecting.sorted()).toList();
  }

  private HttpRequest request(byte[] body) {
    HttpRequest.Builder request = HttpRequest.newBuilder(url);
    request.setHeader("Content-Type", "application/json");
    headers.forEach(request::setHeader);
    return request.POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
  }

  @Override
  public DeliveryOutcome handle(StreamBatch batch) throws InterruptedException {
    HttpResponse<byte[]> response;
    try {
      response = http.send(request(batch.eventJson()), timeout, ANSWER_BYTES_MAX);
    } catch (IOException e) {
      return new DeliveryOutcome.Failed(origin() + ": " + e.getMessage());
    }
    Optional<String> functionError = response.headers().firstValue("X-Amz-Function-Error");
    int status = response.statusCode();
    if (status < 200 || status > 299 || functionError.isPresent()) {
      String error = functionError.map(text -> ", " + text).orElse("");
      return new DeliveryOutcome.Failed(
          "HTTP " + status + error + ": " + Excerpt.of(response.body(), EXCERPT_BYTES));
    }
    return reportsItemFailures
        ? BatchItemFailures.read(response.body())
        : new DeliveryOutcome.Delivered();
  }

  @Override
  public void close() {
    http.close();
  }
}
