package dev.partita.cli.dax;

import dev.partita.client.Endpoint;
import dev.partita.client.JsonTree;
import dev.partita.client.Unreachable;
import dev.partita.server.admin.AdminEndpoint;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;

/** Asks whether the backend is a Partita server in mode {@code required}. */
record BackendMode(Endpoint endpoint) implements OwnKeyGate.Requirement {
  private static final int TIMEOUT_MILLIS = 5_000;
  private static final int ANSWER_BYTES_MAX = 4 << 10;

  /** Sends one unsigned request, which only such a server refuses with this error. */
  @Override
  public boolean holds() throws IOException {
    int status;
    byte[] answer;
    try {
      HttpURLConnection request =
          (HttpURLConnection)
              endpoint
                  .address()
                  .resolve(AdminEndpoint.PATH + "iam/status")
                  .toURL()
                  .openConnection();
      endpoint.trust().ifPresent(trust -> trust.configure(request));
      request.setConnectTimeout(TIMEOUT_MILLIS);
      request.setReadTimeout(TIMEOUT_MILLIS);
      request.setRequestProperty("Content-Type", "application/json");
      request.setDoOutput(true);
      request.getOutputStream().write("{}".getBytes(StandardCharsets.US_ASCII));
      status = request.getResponseCode();
      try (InputStream in = status < 400 ? request.getInputStream() : request.getErrorStream()) {
        answer = in == null ? new byte[0] : in.readNBytes(ANSWER_BYTES_MAX);
      }
    } catch (IOException failed) {
      throw Unreachable.explain(endpoint.address(), failed);
    }
    // A server that is starting or overloaded, or a proxy without one, has not said which it is.
    if (status >= 502 && status <= 504) {
      throw new IOException(endpoint.address() + " answered with status " + status);
    }
    try {
      return status == 403
          && JsonTree.parse(answer).get("Type").is("MissingAuthenticationTokenException");
    } catch (IOException isNoJson) {
      return false;
    }
  }
}
