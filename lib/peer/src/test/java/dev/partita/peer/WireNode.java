package dev.partita.peer;

import dev.partita.base.ClusterId;
import dev.partita.base.Formats;
import dev.partita.base.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;

/** One end of a plain connection, of which a test decides each byte. */
final class WireNode implements AutoCloseable {
  private static final long PROCESS = 4_711;

  final Socket socket;
  private final DataOutputStream out;
  private final DataInputStream in;

  private WireNode(Socket socket) throws IOException {
    this.socket = socket;
    this.out = new DataOutputStream(socket.getOutputStream());
    this.in = new DataInputStream(socket.getInputStream());
  }

  /** Connects and says nothing. */
  static WireNode connect(InetSocketAddress address) throws IOException {
    return new WireNode(new Socket(address.getAddress(), address.getPort()));
  }

  /** Connects as a node of the cluster and is welcome. */
  static WireNode join(InetSocketAddress address, String node, String to) throws IOException {
    WireNode wire = connect(address);
    wire.send(hello(node, to).frame(FrameType.HELLO));
    byte type = wire.read().get();
    if (type != FrameType.WELCOME) {
      throw new IOException("not welcome: " + type);
    }
    return wire;
  }

  static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  static InetSocketAddress address(ServerSocket server) {
    return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
  }

  /** Takes the next connection and says nothing. */
  static WireNode accept(ServerSocket server) throws IOException {
    return new WireNode(server.accept());
  }

  /** Takes the next connection and welcomes it as {@code node}. */
  static WireNode welcome(ServerSocket server, String node) throws IOException {
    WireNode wire = accept(server);
    ByteBuffer frame = wire.read();
    if (frame.get() != FrameType.HELLO) {
      throw new IOException("no hello");
    }
    wire.send(hello(node, "alice").frame(FrameType.WELCOME));
    return wire;
  }

  static Hello hello(String node, String to) {
    return hello(TestNodes.CLUSTER, node, to);
  }

  static Hello hello(ClusterId cluster, String node, String to) {
    return new Hello(Formats.CURRENT, cluster, new NodeId(node), new NodeId(to), PROCESS);
  }

  /** Sends a frame. */
  void send(byte[] frame) throws IOException {
    send(frame, new byte[0]);
  }

  /** Sends a frame that consists of two parts. */
  void send(byte[] head, byte[] body) throws IOException {
    out.writeInt(head.length + body.length);
    out.write(head);
    out.write(body);
    out.flush();
  }

  void sendBytes(byte[] bytes) throws IOException {
    out.write(bytes);
    out.flush();
  }

  /** Waits for a frame and returns it from its type on. */
  ByteBuffer read() throws IOException {
    byte[] frame = new byte[in.readInt()];
    in.readFully(frame);
    return ByteBuffer.wrap(frame);
  }

  /** Waits for a frame of this type and returns what follows the type; passes over others. */
  ByteBuffer read(byte type) throws IOException {
    ByteBuffer frame = read();
    while (frame.get() != type) {
      frame = read();
    }
    return frame;
  }

  /** Reads until the other side closes the connection. */
  void awaitEnd() throws IOException {
    try {
      while (read().hasRemaining()) {
        // Passed over.
      }
    } catch (EOFException ended) {
      return;
    } catch (java.net.SocketException reset) {
      return;
    }
    throw new IOException("an empty frame");
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
