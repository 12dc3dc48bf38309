package dev.partita.conformance;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** A plain socket, for requests that no HTTP client would send. */
public final class WireConnection implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = (int) Patience.MAX.toMillis();

  private final Socket socket = new Socket();
  private final InputStream input;

  public WireConnection(URI address) throws IOException {
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    socket.connect(new InetSocketAddress(address.getHost(), address.getPort()), TIMEOUT_MILLIS);
    input = new BufferedInputStream(socket.getInputStream());
  }

  /** A response. Header names are in lower case. */
  public record Response(int status, Map<String, String> headers, byte[] body) {
    public String text() {
      return new String(body, StandardCharsets.UTF_8);
    }
  }

  /** A complete request. */
  public static String request(String operation, String body) {
    return head(operation, "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length)
        + body;
  }

  /** The request line and headers, with the empty line after them. */
  static String head(String operation, String framing) {
    return "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-amz-json-1.0\r\n"
        + "X-Amz-Target: DynamoDB_20120810."
        + operation
        + "\r\nAuthorization: "
        + RawClient.AUTHORIZATION
        + "\r\n"
        + framing
        + "\r\n\r\n";
  }

  public void send(String text) throws IOException {
    send(text.getBytes(StandardCharsets.UTF_8));
  }

  public void send(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
    socket.getOutputStream().flush();
  }

  public Response receive() throws IOException {
    String status = line();
    Map<String, String> headers = new TreeMap<>();
    for (String line = line(); !line.isEmpty(); line = line()) {
      int colon = line.indexOf(':');
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    int length = Integer.parseInt(headers.getOrDefault("content-length", "0"));
    return new Response(
        Integer.parseInt(status.split(" ", 3)[1]), headers, input.readNBytes(length));
  }

  private String line() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = input.read(); next != '\n'; next = input.read()) {
      if (next < 0) {
        throw new EOFException("closed after: " + line);
      }
      if (next != '\r') {
        line.write(next);
      }
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  /** Waits until a response begins or the server disconnects. May consume one byte. */
  void awaitInput() throws IOException {
    try {
      var _ = input.read();
    } catch (SocketException reset) {
      // The server may disconnect a client that does not read.
    }
  }

  /** Whether the server has closed the connection or closes it soon. */
  boolean isClosed() throws IOException {
    try {
      return input.read() < 0;
    } catch (SocketTimeoutException open) {
      return false;
    } catch (IOException reset) {
      return true;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
