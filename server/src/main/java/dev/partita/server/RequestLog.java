package dev.partita.server;

import dev.partita.base.Clock;
import dev.partita.model.api.RequestContext;
import dev.partita.protocol.WireCallback;
import dev.partita.protocol.WireHandler;
import dev.partita.protocol.WireRequest;
import dev.partita.protocol.WireResponse;
import dev.partita.protocol.WireResponseSource;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the requests of programs, one line for each when its response is sent: operation, status,
 * time and body, and the error if there is one.
 */
final class RequestLog implements WireHandler {
  private static final Logger LOGGER = LoggerFactory.getLogger("request");
  private static final int REQUEST_BYTES_MAX = 2_000;
  private static final int ERROR_BYTES_MAX = 1_000;
  private static final int OK = 200;
  private static final double NANOS_PER_MILLI = 1e6;

  private final WireHandler next;
  private final Clock clock;

  RequestLog(WireHandler next, Clock clock) {
    this.next = next;
    this.clock = clock;
  }

  @Override
  public void handle(RequestContext context, WireRequest request, WireCallback callback) {
    next.handle(context, request, new Logged(request, clock.monotonicNanos(), callback));
  }

  private void write(String operation, String request, long startedNanos, WireResponse response) {
    double millis = (clock.monotonicNanos() - startedNanos) / NANOS_PER_MILLI;
    String line = String.format("%s %d %.1f ms %s", operation, response.status(), millis, request);
    LOGGER.info(
        response.status() == OK ? line : line + " -> " + oneLine(response.body(), ERROR_BYTES_MAX));
  }

  /** The last part of {@code DynamoDB_20120810.PutItem}. */
  private static String operation(@Nullable String target) {
    if (target == null) {
      return "-";
    }
    String name = target.substring(target.lastIndexOf('.') + 1);
    return oneLine(name.getBytes(StandardCharsets.UTF_8), 100);
  }

  /** Replaces line breaks and other control characters, which could be used to forge a line. */
  private static String oneLine(byte[] body, int bytesMax) {
    int length = Math.min(body.length, bytesMax);
    String text =
        new String(body, 0, length, StandardCharsets.UTF_8).replaceAll("\\p{Cntrl}+", " ");
    return length < body.length ? text + "... (" + body.length + " bytes)" : text;
  }

  private final class Logged implements WireCallback {
    private final String operation;
    private final String request;
    private final long startedNanos;
    private final WireCallback callback;

    Logged(WireRequest request, long startedNanos, WireCallback callback) {
      this.operation = operation(request.target());
      this.request = oneLine(request.body(), REQUEST_BYTES_MAX);
      this.startedNanos = startedNanos;
      this.callback = callback;
    }

    @Override
    public void respond(WireResponseSource source) {
      callback.respond(
          new WireResponseSource() {
            @Override
            public WireResponse encode() {
              WireResponse response = source.encode();
              write(operation, request, startedNanos, response);
              return response;
            }

            @Override
            public long retainedBytes() {
              return source.retainedBytes() + request.length();
            }
          });
    }

    @Override
    public Source source() {
      return callback.source();
    }

    @Override
    public boolean isAbandoned() {
      return callback.isAbandoned();
    }

    @Override
    public boolean charge(long bytes) {
      return callback.charge(bytes);
    }
  }
}
