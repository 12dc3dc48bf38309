package dev.partita.bench.vectors;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/** A connection to a PostgreSQL server that trusts it, with binary parameters and results. */
final class PostgresSession implements Closeable {
  private static final int PROTOCOL_VERSION = 3 << 16;
  private static final int TIMEOUT_MILLIS = 3_600_000;
  private static final short BINARY = 1;

  private final Socket socket;
  private final DataInputStream in;

  PostgresSession(int port) throws IOException {
    socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    byte[] user = "user\0postgres\0\0".getBytes(UTF_8);
    int length = 2 * Integer.BYTES + user.length;
    try {
      exchange(
          ByteBuffer.allocate(length).putInt(length).putInt(PROTOCOL_VERSION).put(user).array());
    } catch (IOException refused) {
      socket.close();
      throw refused;
    }
  }

  private static byte[] message(char type, byte[] body) {
    int length = Integer.BYTES + body.length;
    return ByteBuffer.allocate(1 + length).put((byte) type).putInt(length).put(body).array();
  }

  private static byte[] withSync(byte[]... messages) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Stream.of(messages).forEach(all::writeBytes);
    all.writeBytes(message('S', new byte[0]));
    return all.toByteArray();
  }

  void execute(String sql) throws IOException {
    exchange(message('Q', (sql + "\0").getBytes(UTF_8)));
  }

  /** Prepares the statement that {@link #call}s run. */
  void prepare(String sql) throws IOException {
    exchange(withSync(message('P', ("s\0" + sql + "\0\0\0").getBytes(UTF_8))));
  }

  /** The bytes that run the prepared statement with one parameter. */
  static byte[] call(byte[] parameter) {
    ByteBuffer bind = ByteBuffer.allocate(17 + parameter.length).put("\0s\0".getBytes(UTF_8));
    bind.putShort((short) 1).putShort(BINARY);
    bind.putShort((short) 1).putInt(parameter.length).put(parameter);
    bind.putShort((short) 1).putShort(BINARY);
    return withSync(message('B', bind.array()), message('E', new byte[1 + Integer.BYTES]));
  }

  /** Loads rows in COPY's binary format. */
  void copy(String table, Stream<byte[]> rows) throws IOException {
    OutputStream out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
    out.write(message('Q', ("COPY " + table + " FROM STDIN (FORMAT binary)\0").getBytes(UTF_8)));
    out.write(message('d', HexFormat.of().parseHex("5047434f50590aff0d0a00" + "00".repeat(8))));
    for (Iterator<byte[]> each = rows.iterator(); each.hasNext(); ) {
      out.write(message('d', each.next()));
    }
    out.flush();
    exchange(message('c', new byte[0]));
  }

  /** Sends messages and returns the first column, an integer, of the rows in the response. */
  List<Integer> exchange(byte[] request) throws IOException {
    socket.getOutputStream().write(request);
    List<Integer> column = new ArrayList<>();
    while (true) {
      int type = in.readByte();
      byte[] body = in.readNBytes(in.readInt() - Integer.BYTES);
      switch (type) {
        case 'D' -> column.add(ByteBuffer.wrap(body).getInt(Short.BYTES + Integer.BYTES));
        case 'E' ->
            throw new IOException("PostgreSQL: " + new String(body, UTF_8).replace('\0', ' '));
        case 'Z' -> {
          return column;
        }
        default -> {}
      }
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
