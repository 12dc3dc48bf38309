package dev.partita.conformance.migrate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;

/**
 * A small HTTP server on loopback. Unlike the JDK's, it takes the Date header from a given clock.
 */
final class DatedServer implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 256, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final LongSupplier clock;
  private final Handler handler;

  record Response(int status, byte[] body) {}

  /** An {@link IOException} closes the connection. */
  @FunctionalInterface
  interface Handler {
    Response handle(String target, Map<String, String> headers, byte[] body) throws IOException;
  }

  DatedServer(LongSupplier clock, Handler handler) throws IOException {
    this.clock = clock;
    this.handler = handler;
    var _ =
        threads.submit(() -> {
          while (true) {
            Socket socket = listener.accept();
            var _ = threads.submit(() -> serve(socket));
          }
        });
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort());
  }

  private Void serve(Socket socket) throws IOException {
    try (socket) {
      InputStream in = new BufferedInputStream(socket.getInputStream());
      while (true) {
        String target = line(in).split(" ", -1)[1];
        Map<String, String> headers = new HashMap<>();
        for (String line = line(in); !line.isEmpty(); line = line(in)) {
          String[] parts = line.split(": ?", 2);
          headers.put(parts[0].toLowerCase(Locale.ROOT), parts[1]);
        }
        byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
        Response response = handler.handle(target, headers, body);
        String date =
            DateTimeFormatter.RFC_1123_DATE_TIME.format(
                Instant.ofEpochMilli(clock.getAsLong()).atZone(ZoneOffset.UTC));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(
            "HTTP/1.1 %d X\r\nDate: %s\r\nContent-Length: %d\r\n\r\n"
                .formatted(response.status, date, response.body.length)
                .getBytes(ISO_8859_1));
        out.writeBytes(response.body);
        out.writeTo(socket.getOutputStream());
      }
    }
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line.append((char) next);
    }
    return line.toString().strip();
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
  }
}
