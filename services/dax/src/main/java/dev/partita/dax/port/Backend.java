package dev.partita.dax.port;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The DynamoDB API behind the cache: the node itself, or a remote endpoint. */
public interface Backend {
  /**
   * Sends one request, without retries. The future must complete eventually, on any thread. It
   * fails if there is no response; the outcome of a write is then unknown.
   *
   * @param operation such as {@code GetItem}
   * @param body DynamoDB JSON
   */
  CompletableFuture<Response> call(String operation, byte[] body, Caller caller);

  /** The HTTP status and JSON body of a response, success or error. */
  record Response(int status, byte[] body) {}

  /** Is told the requests that the cache serves alone; null if nobody wants to know. */
  default @Nullable Backend hits() {
    return null;
  }
}
