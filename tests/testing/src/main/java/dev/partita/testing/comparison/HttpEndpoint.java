package dev.partita.testing.comparison;

import dev.partita.testing.reference.Json;
import dev.partita.testing.reference.Reply;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;

/** A server with DynamoDB's JSON 1.0 protocol over HTTP. */
public final class HttpEndpoint extends JsonEndpoint {

  private final URI endpoint;
  private final Duration timeout;
  private final HttpClient client;
  private final RequestSigner signer;

  /** A server that accepts these credentials. Waits up to two minutes for a response. */
  public HttpEndpoint(URI endpoint, String accessKey, String secretKey) {
    this(endpoint, accessKey, secretKey, Duration.ofMinutes(2));
  }

  /** A server that must respond within {@code timeout}. */
  public HttpEndpoint(URI endpoint, String accessKey, String secretKey, Duration timeout) {
    this.endpoint = endpoint;
    this.timeout = timeout;
    this.client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(timeout)
            .build();
    this.signer = new RequestSigner(accessKey, secretKey, "us-east-1", Clock.systemUTC());
  }

  @Override
  protected Reply postTo(String target, Json.ObjectOf request) {
    byte[] body = request.print().getBytes(StandardCharsets.UTF_8);
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(endpoint)
            .timeout(timeout)
            .header("Content-Type", "application/x-amz-json-1.0")
            .header("X-Amz-Target", target)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body));
    signer.sign(endpoint, target, body).forEach(builder::header);
    try {
      HttpResponse<String> response =
          client.send(builder.build(), HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
      return reply(response.statusCode(), response.body());
    } catch (IOException e) {
      throw new EndpointUnavailableException("no answer to " + target, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EndpointUnavailableException("interrupted", e);
    }
  }
}
