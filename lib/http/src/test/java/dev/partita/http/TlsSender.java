package dev.partita.http;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.http.tls.TestCertificates;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;

/** A TLS client that sends without blocking, so that a test sees when the socket is full. */
final class TlsSender implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 10;

  private final SSLEngine engine;
  private final SocketChannel channel;
  private final ByteBuffer unsent = ByteBuffer.allocate(BUFFER_BYTES).flip();

  /** Connects and completes the handshake. */
  TlsSender(InetSocketAddress address) throws Exception {
    engine = TestCertificates.client().createSSLEngine();
    engine.setUseClientMode(true);
    channel = SocketChannel.open(address).setOption(StandardSocketOptions.SO_SNDBUF, BUFFER_BYTES);
    ByteBuffer received = ByteBuffer.allocate(BUFFER_BYTES);
    engine.beginHandshake();
    while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
      if (engine.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
        engine.getDelegatedTask().run();
      } else if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
        send(new byte[0]);
      } else {
        SSLEngineResult result = engine.unwrap(received.flip(), ByteBuffer.allocate(BUFFER_BYTES));
        received.compact();
        if (result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
          assertTrue(channel.read(received) > 0, "the server has closed the connection");
        }
      }
    }
    channel.configureBlocking(false);
  }

  /**
   * Sends {@code record}, or the rest of the previous one if there is any.
   *
   * @param record at most 16,000 bytes
   * @return the bytes that the socket took; 0 if it is full
   */
  int send(byte[] record) throws IOException {
    if (!unsent.hasRemaining()) {
      engine.wrap(ByteBuffer.wrap(record), unsent.clear());
      unsent.flip();
    }
    return channel.write(unsent);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
