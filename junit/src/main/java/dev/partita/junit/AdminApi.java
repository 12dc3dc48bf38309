package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;

/** Sends requests to the admin API of a server. */
final class AdminApi {
  private static final int TIMEOUT_MILLIS = 300_000;

  private AdminApi() {}

  /**
   * Returns the response.
   *
   * @param subject names the request in the error
   * @throws IllegalArgumentException if the server refuses the request
   */
  static String send(URI endpoint, String method, String path, String subject) {
    try {
      URI uri = endpoint.resolve("/_partita/" + path);
      HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
      http.setRequestMethod(method);
      http.setRequestProperty("X-Partita-Admin", "true");
      // A pooled connection would be stale after a restart.
      http.setRequestProperty("Connection", "close");
      http.setReadTimeout(TIMEOUT_MILLIS);
      boolean isRefused = http.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
      try (InputStream body = isRefused ? http.getErrorStream() : http.getInputStream()) {
        String text = body == null ? "" : new String(body.readAllBytes(), UTF_8);
        if (isRefused) {
          throw new IllegalArgumentException("Partita refused " + subject + ": " + text);
        }
        return text;
      }
    } catch (IOException e) {
      throw new UncheckedIOException("failed to reach Partita at " + endpoint, e);
    }
  }
}
