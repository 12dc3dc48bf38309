package dev.partita.monitoring.notification;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Posts each message to a URL. Any status 2xx is a success; redirects are not followed. */
record Webhook(URI url) implements Destination {
  @Override
  public @Nullable String deliver(byte[] message, Duration timeout) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(url)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(message))
            .build();
    // Notifications are rare, so no client threads or connections are kept between them.
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    try {
      int status =
          client
              .sendAsync(request, HttpResponse.BodyHandlers.discarding())
              .get(timeout.toMillis(), TimeUnit.MILLISECONDS)
              .statusCode();
      return status / 100 == 2 ? null : "the webhook returned status " + status;
    } catch (TimeoutException late) {
      return "the webhook timed out";
    } catch (ExecutionException failure) {
      Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
      return "the webhook request failed with " + cause.getClass().getSimpleName();
    } finally {
      client.shutdownNow();
    }
  }
}
