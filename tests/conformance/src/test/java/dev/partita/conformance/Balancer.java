package dev.partita.conformance;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * A load balancer in front of the nodes of a cluster: each connection goes to the next node that
 * says that it is ready.
 */
final class Balancer implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;
  private static final Duration PROBE_MAX = Duration.ofSeconds(1);

  private final Supplier<List<URI>> nodes;
  private final ServerSocket socket;
  private final HttpClient probes =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .connectTimeout(PROBE_MAX)
          .build();
  private final AtomicInteger next = new AtomicInteger();

  /**
   * @param nodes where they listen now; asked for each connection
   */
  Balancer(Supplier<List<URI>> nodes) {
    this.nodes = nodes;
    try {
      this.socket = new ServerSocket(0, 128, InetAddress.getLoopbackAddress());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    Thread.ofPlatform().daemon().name("balancer").start(this::accept);
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + socket.getLocalPort());
  }

  private void accept() {
    while (!socket.isClosed()) {
      try {
        Socket client = socket.accept();
        Thread.ofVirtual().start(() -> connect(client));
      } catch (IOException closed) {
        // The test has ended.
      }
    }
  }

  /** Connects a client with a node, as soon as there is one. */
  private void connect(Socket client) {
    while (!socket.isClosed()) {
      List<URI> present = nodes.get();
      for (int i = 0; i < present.size(); i++) {
        URI node = present.get(Math.floorMod(next.getAndIncrement(), present.size()));
        if (isReady(node)) {
          try {
            Socket server = new Socket(node.getHost(), node.getPort());
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            Thread.ofVirtual().start(() -> copy(client, server));
            copy(server, client);
            return;
          } catch (IOException gone) {
            // Another one may be there.
          }
        }
      }
      Patience.pause();
    }
  }

  private boolean isReady(URI node) {
    try {
      HttpRequest request =
          HttpRequest.newBuilder(node.resolve("/_partita/health/ready")).timeout(PROBE_MAX).build();
      return probes.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException gone) {
      return false;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        out.write(buffer, 0, read);
      }
    } catch (IOException ended) {
      // Both are closed now, which either side notices.
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    probes.shutdownNow();
  }
}
