package dev.partita.server;

import dev.partita.http.HttpRequest;
import dev.partita.http.HttpResponse;
import dev.partita.http.RequestHandler;
import dev.partita.http.Responder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Lets the requests that wait for an event loop take turns by the first table that they name. The
 * name is searched for, not parsed: a wrong guess changes only when a request is handled.
 */
record TableFlows(RequestHandler handler) implements RequestHandler {
  /** Requests without a body, such as health checks. */
  private static final int BODILESS = 0;

  /** PartiQL, streams and everything else. */
  private static final int UNNAMED = 1;

  private static final byte[] TABLE_NAME = "\"TableName\"".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] BATCH = "\"RequestItems\"".getBytes(StandardCharsets.US_ASCII);

  @Override
  public int flowOf(byte[] body) {
    for (int at = 0; at < body.length - 1; at++) {
      if (body[at] != '"') {
        continue;
      }
      int name =
          switch (body[at + 1]) {
            case 'T' -> after(body, afterMember(body, at, TABLE_NAME), '"');
            case 'R' -> after(body, after(body, afterMember(body, at, BATCH), '{'), '"');
            default -> -1;
          };
      if (name >= 0) {
        return hashOfText(body, name);
      }
    }
    return body.length == 0 ? BODILESS : UNNAMED;
  }

  /** The position after {@code name} and its colon; -1 if they are not at {@code at}. */
  private static int afterMember(byte[] body, int at, byte[] name) {
    int end = Math.min(body.length, at + name.length);
    return Arrays.equals(body, at, end, name, 0, name.length) ? after(body, end, ':') : -1;
  }

  /** The position after white space and {@code expected}; -1 if it is missing or {@code at} is. */
  private static int after(byte[] body, int at, char expected) {
    if (at < 0) {
      return -1;
    }
    int next = at;
    while (next < body.length && body[next] >= 0 && body[next] <= ' ') {
      next++;
    }
    return next < body.length && body[next] == expected ? next + 1 : -1;
  }

  private static int hashOfText(byte[] body, int start) {
    int hash = 0;
    for (int at = start; at < body.length && body[at] != '"'; at++) {
      hash = 31 * hash + body[at];
    }
    return hash;
  }

  @Override
  public void handle(HttpRequest request, Responder responder) {
    handler.handle(request, responder);
  }

  @Override
  public @Nullable HttpResponse refuseHead(HttpRequest head) {
    return handler.refuseHead(head);
  }

  @Override
  public boolean needsSentBodyHash() {
    return handler.needsSentBodyHash();
  }
}
