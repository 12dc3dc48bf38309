package dev.partita.conformance.storm;

import dev.partita.conformance.WireConnection;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The connections that an attack keeps open. */
final class Connections implements AutoCloseable {
  private final URI server;
  private final Deque<WireConnection> held = new ArrayDeque<>();

  Connections(URI server) {
    this.server = server;
  }

  /** Opens a connection and keeps it open. */
  WireConnection open() throws IOException {
    WireConnection connection = new WireConnection(server);
    held.add(connection);
    return connection;
  }

  /** Sends requests on a new connection and keeps it open. */
  void send(byte[] requests) throws IOException {
    open().send(requests);
  }

  /** Sends requests on a new connection and closes it before any response. */
  void sendAndLeave(byte[] requests) throws IOException {
    try (WireConnection connection = new WireConnection(server)) {
      connection.send(requests);
    }
  }

  /** Sends each request on a new connection and reads all responses. */
  void sendAndReceive(List<byte[]> requests) throws IOException {
    List<WireConnection> sent = new ArrayList<>();
    try {
      for (byte[] request : requests) {
        WireConnection connection = new WireConnection(server);
        sent.add(connection);
        connection.send(request);
      }
      for (WireConnection connection : sent) {
        connection.receive();
      }
    } finally {
      close(sent);
    }
  }

  /** Closes the oldest connections until at most {@code countMax} are left. */
  void keep(int countMax) throws IOException {
    while (held.size() > countMax) {
      held.remove().close();
    }
  }

  private static void close(Iterable<WireConnection> connections) throws IOException {
    for (WireConnection connection : connections) {
      connection.close();
    }
  }

  @Override
  public void close() throws IOException {
    close(held);
    held.clear();
  }
}
