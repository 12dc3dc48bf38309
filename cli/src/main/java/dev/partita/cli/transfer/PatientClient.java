package dev.partita.cli.transfer;

import dev.partita.base.RandomSource;
import dev.partita.client.ApiAnswer;
import dev.partita.client.ApiClient;
import dev.partita.client.ApiException;
import dev.partita.client.Backoff;
import dev.partita.client.JsonTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests that may be repeated. Retries for about two minutes after throttling, server
 * failures and broken connections. Thread-safe.
 */
final class PatientClient {
  private static final int ATTEMPTS_MAX = 20;
  private static final Duration PAUSE_FIRST = Duration.ofMillis(50);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  private final ApiClient client;
  private final RandomSource random;

  /**
   * Whether the server has ever responded. If not, the address is probably wrong, and retries do
   * not help.
   */
  private volatile boolean wasReached;

  PatientClient(ApiClient client, RandomSource random) {
    this.client = client;
    this.random = random;
  }

  /** Finds what a response has left undone, which decides about the next request. */
  @FunctionalInterface
  interface Rest {
    /**
     * Examines a response.
     *
     * @return the body of the next request; empty if nothing is left
     */
    byte[] after(JsonTree answer) throws IOException;
  }

  /**
   * Sends a request, and further requests for what the responses left undone.
   *
   * @throws ApiException if the server returns an error that retries do not solve
   * @throws IOException if the server does not respond or makes no progress
   */
  void sendAll(String operation, byte[] body, Rest rest) throws IOException, InterruptedException {
    Backoff backoff = new Backoff(PAUSE_FIRST, PAUSE_MAX, random);
    byte[] next = body;
    while (next.length > 0) {
      JsonTree answer = send(operation, next, backoff);
      byte[] left = rest.after(answer);
      if (left.length > 0) {
        if (left.length < next.length) {
          backoff.reset();
        } else if (backoff.attempts() >= ATTEMPTS_MAX) {
          throw new IOException(operation + " makes no progress: the table is throttled");
        }
        pause(backoff);
      }
      next = left;
    }
  }

  /** The member {@code Table} of DescribeTable's response. */
  JsonTree describe(String table) throws IOException, InterruptedException {
    return send("DescribeTable", new JsonTree(Map.of("TableName", table))).get("Table");
  }

  JsonTree send(String operation, JsonTree request) throws IOException, InterruptedException {
    return send(operation, request.json().getBytes(StandardCharsets.UTF_8));
  }

  /** Sends one request and returns its response. */
  JsonTree send(String operation, byte[] body) throws IOException, InterruptedException {
    return send(operation, body, new Backoff(PAUSE_FIRST, PAUSE_MAX, random));
  }

  private JsonTree send(String operation, byte[] body, Backoff backoff)
      throws IOException, InterruptedException {
    while (true) {
      try {
        ApiAnswer answer = client.send(operation, body);
        wasReached = true;
        return answer.orThrow();
      } catch (ApiException refused) {
        if (!refused.isTransient() || backoff.attempts() >= ATTEMPTS_MAX) {
          throw refused;
        }
      } catch (IOException broken) {
        if (!wasReached || backoff.attempts() >= ATTEMPTS_MAX) {
          throw broken;
        }
      }
      pause(backoff);
    }
  }

  private static void pause(Backoff backoff) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(backoff.next().toNanos());
  }
}
