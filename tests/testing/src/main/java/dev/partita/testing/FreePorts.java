package dev.partita.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Ports of the loopback address at which nobody listens. Each is reserved until the process ends,
 * so that no other test takes it before its server starts, or while that is down.
 */
public final class FreePorts {
  private static final int PORT_MIN = 10_000;
  private static final int PORT_MAX = 32_000;

  private static final int ATTEMPTS_MAX = 10_000;

  /** A lock on byte N of this file reserves port N. The file stays empty. */
  private static final FileChannel RESERVATIONS = open();

  private FreePorts() {}

  private static FileChannel open() {
    String name = "partita-test-ports-" + System.getProperty("user.name");
    try {
      return FileChannel.open(
          Path.of(System.getProperty("java.io.tmpdir"), name),
          StandardOpenOption.CREATE,
          StandardOpenOption.WRITE);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /**
   * The first of {@code count} free ports that follow each other. Not of those that the system
   * gives to outgoing connections: one of them could take the port of a node that is down.
   */
  public static int first(int count) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      List<ServerSocket> sockets = new ArrayList<>();
      try {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        int first = ThreadLocalRandom.current().nextInt(PORT_MIN, PORT_MAX - count);
        for (int port = first; port < first + count; port++) {
          sockets.add(new ServerSocket(port, 1, loopback));
        }
        if (RESERVATIONS.tryLock(first, count, /* shared= */ false) != null) {
          return first;
        }
      } catch (IOException | OverlappingFileLockException taken) {
        // Others begin elsewhere.
      } finally {
        sockets.forEach(FreePorts::close);
      }
    }
    throw new IllegalStateException("failed to find " + count + " consecutive free ports");
  }

  private static void close(ServerSocket socket) {
    try {
      socket.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
