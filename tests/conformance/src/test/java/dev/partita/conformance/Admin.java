package dev.partita.conformance;

import dev.partita.testing.reference.Json;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Instant;

/** Sends requests to the admin endpoint of a server, like curl. */
final class Admin {
  private final RawClient client;
  private final URI address;

  Admin(Server server) {
    this.client = server.raw();
    this.address = server.address();
  }

  RawClient.Answer get(String path) {
    return client.send(request(path).GET().build());
  }

  /** Posts a body. Apostrophes mean quotation marks. */
  RawClient.Answer post(String path, String body) {
    return client.postToAdmin(path, body);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(address.resolve("/_partita/" + path)).timeout(Patience.MAX);
  }

  /** Sets a test control, which must succeed. {@code parameters} are the members of an object. */
  Json.ObjectOf control(String name, String parameters) {
    RawClient.Answer answer = post("test-controls/" + name, "{" + parameters + "}");
    if (answer.status() != 200) {
      throw new AssertionError(name + " " + parameters + ": " + answer.text());
    }
    return answer.json();
  }

  /**
   * Shifts the clock to the start of its next minute. Metrics are recorded by the minute, so a test
   * that starts just before a minute ends would find its requests in two data points.
   */
  void startMinute() {
    Instant now = Instant.parse(control("shift-clock", "'By':'1s'").text("Clock").orElseThrow());
    control("shift-clock", "'By':'%ds'".formatted(60 - now.getEpochSecond() % 60));
  }

  /** Resets all test controls. */
  void reset() {
    control("reset", "");
  }
}
