package dev.partita.cli.options;

import dev.partita.cli.text.Printable;
import dev.partita.client.Unreachable;
import dev.partita.server.admin.AdminEndpoint;
import dev.partita.server.admin.AdminException;
import dev.partita.server.admin.AdminJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Sends commands to the admin endpoint of a server. Uses the JDK's old HTTP client: the new one
 * takes a second to load, which matters when tests run many commands.
 */
public final class AdminClient {
  private static final int CONNECT_MILLIS_MAX = 10_000;
  private static final int OK = 200;

  private final URI endpoint;

  /**
   * Creates the client of a server.
   *
   * @param endpoint where the server listens, as for an SDK
   */
  public AdminClient(URI endpoint) {
    this.endpoint = endpoint;
  }

  /** Reads from a path. */
  public String get(String path) throws IOException {
    return answer(connection(path));
  }

  /** Sends a command to the server. Waits without a timeout, because some commands take long. */
  public String post(String path, Map<String, ?> parameters) throws IOException {
    byte[] body = AdminJson.write(parameters);
    HttpURLConnection connection = connection(path);
    connection.setRequestMethod("POST");
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setDoOutput(true);
    // Also keeps the JDK from repeating the request when the connection breaks.
    connection.setFixedLengthStreamingMode(body.length);
    try (OutputStream out = connection.getOutputStream()) {
      out.write(body);
    } catch (IOException broken) {
      throw noAnswer(broken);
    }
    return answer(connection);
  }

  private HttpURLConnection connection(String path) throws IOException {
    String base = endpoint.toString();
    String directory = base.endsWith("/") ? base.substring(0, base.length() - 1) : base;
    try {
      if (URI.create(directory + AdminEndpoint.PATH + path).toURL().openConnection()
          instanceof HttpURLConnection connection) {
        connection.setConnectTimeout(CONNECT_MILLIS_MAX);
        return connection;
      }
    } catch (IllegalArgumentException | IOException isNone) {
      throw new IOException(endpoint + " is not an http:// address", isNone);
    }
    throw new IOException(endpoint + " is not an http:// address");
  }

  private String answer(HttpURLConnection connection) throws IOException {
    int status;
    try {
      status = connection.getResponseCode();
    } catch (IOException broken) {
      throw noAnswer(broken);
    }
    try (InputStream in =
        status == OK ? connection.getInputStream() : connection.getErrorStream()) {
      byte[] body = in == null ? new byte[0] : in.readAllBytes();
      if (status != OK) {
        throw new IOException(error(status, body));
      }
      return new String(body, StandardCharsets.UTF_8);
    } finally {
      connection.disconnect();
    }
  }

  private IOException noAnswer(IOException broken) {
    return Unreachable.explain(endpoint, broken);
  }

  private static String error(int status, byte[] body) {
    try {
      if (AdminJson.read(body).get("Error") instanceof String error) {
        return Printable.line(error);
      }
    } catch (AdminException isNone) {
      // The response of another program.
    }
    return "answered with status " + status + "; is it a Partita server?";
  }
}
