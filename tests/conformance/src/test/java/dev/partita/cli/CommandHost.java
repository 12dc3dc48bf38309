package dev.partita.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.partita.cli.logging.LogProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Runs one client command after another in this JVM, with an empty standard input and in this JVM's
 * working directory. The resource {@code manual/resident.py} is the client and describes the
 * protocol. The class is in this package because the entry point is private.
 */
public final class CommandHost {
  private CommandHost() {}

  /** Serves the socket that the argument names, until standard input ends. */
  public static void main(String[] arguments) throws IOException {
    LogProvider.install();
    InputStream parent = System.in;
    Thread.ofPlatform().daemon().start(() -> exitAtEndOf(parent));
    try (ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      listener.bind(UnixDomainSocketAddress.of(arguments[0]));
      System.out.println("ready");
      while (true) {
        try (SocketChannel caller = listener.accept()) {
          run(caller);
        }
      }
    }
  }

  private static void exitAtEndOf(InputStream parent) {
    try {
      parent.transferTo(OutputStream.nullOutputStream());
    } catch (IOException closed) {
      // The same as its end.
    }
    System.exit(0);
  }

  private static void run(SocketChannel caller) throws IOException {
    String request = new String(Channels.newInputStream(caller).readAllBytes(), UTF_8);
    List<String> fields = List.of(request.split("\0", -1));
    int firstVariable = 2 + Integer.parseInt(fields.get(1));
    Map<String, String> environment =
        fields.subList(firstVariable, fields.size() - 1).stream()
            .map(variable -> variable.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    OutputStream response = Channels.newOutputStream(caller);
    System.setIn(InputStream.nullInputStream());
    System.setOut(stream(1, response));
    System.setErr(stream(2, response));
    int exitCode =
        new PartitaCommand(RunningServer.STARTER, environment, _ -> {})
            .run(
                fields.subList(2, firstVariable).toArray(String[]::new),
                // As in the main method, output that a command does not flush is lost.
                new PrintWriter(System.out, true, UTF_8),
                new PrintWriter(System.err, true, UTF_8));
    response.write(header(0, exitCode & 255, 0).array());
  }

  private static PrintStream stream(int number, OutputStream response) {
    OutputStream framed =
        new OutputStream() {
          @Override
          public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int offset, int length) throws IOException {
            response.write(header(number, length, length).put(bytes, offset, length).array());
          }
        };
    return new PrintStream(framed, true, UTF_8);
  }

  private static ByteBuffer header(int stream, int value, int room) {
    return ByteBuffer.allocate(1 + Integer.BYTES + room).put((byte) stream).putInt(value);
  }
}
