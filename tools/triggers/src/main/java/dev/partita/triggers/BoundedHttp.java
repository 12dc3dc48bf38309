package dev.partita.triggers;

import dev.partita.client.ServerTrust;
import dev.partita.client.Unreachable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;

/** An HTTP/1.1 client that limits the time and size of each response. */
final class BoundedHttp implements AutoCloseable {
  private final HttpClient client;

  BoundedHttp() {
    this(Optional.empty());
  }

  /** Trusts these authorities, or else the platform's. */
  BoundedHttp(Optional<ServerTrust> trust) {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10));
    trust.ifPresent(authorities -> builder.sslContext(authorities.context()));
    this.client = builder.build();
  }

  /**
   * Sends a request and waits for the complete response; the JDK's own timeout covers only the
   * headers.
   *
   * @throws IOException with a message for the user, also if the response is late or too long
   * @throws InterruptedException if the thread was interrupted; the request is cancelled
   */
  HttpResponse<byte[]> send(HttpRequest request, Duration timeout, int answerBytesMax)
      throws IOException, InterruptedException {
    return timed(
        request,
        timeout,
        () ->
            client.send(
                request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), answerBytesMax)));
  }

  /** Like {@link #send}, but returns after the headers. The caller closes the body. */
  HttpResponse<InputStream> open(HttpRequest request, Duration timeout, int answerBytesMax)
      throws IOException, InterruptedException {
    return timed(
        request,
        timeout,
        () ->
            client.send(
                request, BodyHandlers.limiting(BodyHandlers.ofInputStream(), answerBytesMax)));
  }

  /** Reads the body of an opened response. */
  static byte[] read(HttpResponse<InputStream> response, Duration timeout)
      throws IOException, InterruptedException {
    return timed(response.request(), timeout, response.body()::readAllBytes);
  }

  private static <T> T timed(HttpRequest request, Duration timeout, Callable<T> step)
      throws IOException, InterruptedException {
    // Not sendAsync: it needs a thread of the common pool, which other code may occupy.
    FutureTask<T> call = new FutureTask<>(step);
    Thread.ofVirtual().name("http").start(call);
    try {
      return call.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new InterruptedIOException("timed out after " + timeout.toMillis() + " ms");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SSLException refused) {
        throw Unreachable.explain(request.uri().resolve("/"), refused);
      }
      throw new IOException(explain(e.getCause() == null ? e : e.getCause()), e);
    } finally {
      call.cancel(true);
    }
  }

  private static String explain(Throwable failure) {
    if (failure instanceof ConnectException && failure.getMessage() == null) {
      return "connection refused";
    }
    String message = failure.getMessage();
    return message == null ? failure.getClass().getSimpleName() : message;
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
