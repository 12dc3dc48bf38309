package dev.partita.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Ports of the loopback address at which nobody listens. */
public final class FreePorts {
  private static final int PORT_MIN = 10_000;
  private static final int PORT_MAX = 32_000;

  private FreePorts() {}

  /**
   * The first of {@code count} free ports that follow each other. Not of those that the system
   * gives to outgoing connections: one of them could take the port of a node that is down.
   */
  public static int first(int count) {
    while (true) {
      List<ServerSocket> sockets = new ArrayList<>();
      try {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        int first = ThreadLocalRandom.current().nextInt(PORT_MIN, PORT_MAX - count);
        for (int port = first; port < first + count; port++) {
          sockets.add(new ServerSocket(port, 1, loopback));
        }
        return first;
      } catch (IOException taken) {
        // Others begin elsewhere.
      } finally {
        sockets.forEach(FreePorts::close);
      }
    }
  }

  private static void close(ServerSocket socket) {
    try {
      socket.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
