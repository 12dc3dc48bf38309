package dev.partita.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ChildServerTest {
  /** A test JVM whose starts fail in several ways. It prints the URL of the last start. */
  public static void main(String[] arguments) throws Exception {
    ServerClassPath.use();
    ChildServer server = new ChildServer(ServerCommand::create);
    IOException failed =
        assertThrows(IOException.class, () -> server.restart(List.of("--no such", "option")));
    assertTrue(failed.getMessage().contains("--no such"), failed.getMessage());
    URI first = server.restart(List.of());
    assertEquals(first, server.restart(List.of()));
    ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
    assertEquals(first, server.restart(List.of()));
    assertThrows(IOException.class, () -> server.restart(List.of("--help")));
    InetAddress host = InetAddress.getByName(first.getHost());
    try (ServerSocket other = new ServerSocket(first.getPort(), 1, host)) {
      URI moved = server.restart(List.of());
      assertNotEquals(other.getLocalPort(), moved.getPort());
      System.out.println(moved);
    }
    System.in.read();
  }

  @Test
  void theServerRecoversFromAFailedStartAndEndsWithAKilledParent() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classPath = System.getProperty("java.class.path");
    Process parent =
        new ProcessBuilder(
                java,
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath,
                ChildServerTest.class.getName())
            .redirectErrorStream(true)
            .start();
    try {
      URI endpoint = URI.create(parent.inputReader(UTF_8).readLine());
      assertTrue(accepts(endpoint));
      // The processes of the failed starts may still be ending.
      while (parent.children().count() > 1) {
        Thread.sleep(20);
      }
      ProcessHandle child = parent.children().findAny().orElseThrow();
      parent.destroyForcibly().waitFor();
      // An orphan that nobody reaps counts as alive, but has no command. Its port closes later.
      while (child.info().command().isPresent() || accepts(endpoint)) {
        Thread.sleep(20);
      }
    } finally {
      parent.destroyForcibly();
    }
  }

  private static boolean accepts(URI endpoint) throws IOException {
    try (Socket socket = new Socket(endpoint.getHost(), endpoint.getPort())) {
      return socket.isConnected();
    } catch (SocketException refusedOrReset) {
      return false;
    }
  }
}
