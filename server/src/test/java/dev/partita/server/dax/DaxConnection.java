package dev.partita.server.dax;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Just enough of a DAX client for items with a string key and one string attribute. */
final class DaxConnection implements AutoCloseable {
  private static final Object BREAK = new Object();
  private static final int INDEFINITE = 31;

  private final Socket socket;

  DaxConnection(String url) throws IOException {
    URI address = URI.create(url);
    socket = new Socket(address.getHost(), address.getPort());
    socket.getOutputStream().write(encode("J7yne5G", 0, null, Map.of(), 0));
  }

  /** The ports of the nodes, with the role of each. */
  Map<Long, Long> roles() throws IOException {
    Map<Long, Long> roles = new HashMap<>();
    for (Object node : (List<?>) call(455855874)) {
      roles.put((Long) ((Map<?, ?>) node).get(3L), (Long) ((Map<?, ?>) node).get(4L));
    }
    return roles;
  }

  long define(String attribute) throws IOException {
    return (Long) call(-1230579644, List.of(attribute));
  }

  Object names(long list) throws IOException {
    return call(670678385, list);
  }

  void put(String table, String key, long list, String value) throws IOException {
    call(-2106490455, table.getBytes(UTF_8), key.getBytes(UTF_8), encode(list, value), null);
  }

  /** The item's attribute; null if there is no item. */
  Object get(String table, String key) throws IOException {
    if (call(263244906, table.getBytes(UTF_8), key.getBytes(UTF_8), null) instanceof Map<?, ?> reply
        && reply.get(0L) instanceof byte[] attributes) {
      DataInputStream in = new DataInputStream(new ByteArrayInputStream(attributes));
      read(in);
      return read(in);
    }
    return null;
  }

  private Object call(int method, Object... arguments) throws IOException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.write(encode(1, method));
    request.write(encode(arguments));
    request.writeTo(socket.getOutputStream());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    Object status = read(in);
    Object payload = read(in);
    assertEquals(List.of(), status, () -> String.valueOf(payload));
    return payload;
  }

  private static byte[] encode(Object... values) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (Object value : Arrays.asList(values)) {
      switch (value) {
        case null -> out.write(0xf6);
        case Number number when number.longValue() < 0 -> head(out, 1, -1 - number.longValue());
        case Number number -> head(out, 0, number.longValue());
        case byte[] content -> {
          head(out, 2, content.length);
          out.write(content);
        }
        case String text -> {
          head(out, 3, text.length());
          out.write(text.getBytes(UTF_8));
        }
        case List<?> list -> {
          head(out, 4, list.size());
          out.write(encode(list.toArray()));
        }
        default -> head(out, 5, 0);
      }
    }
    return bytes.toByteArray();
  }

  private static void head(DataOutputStream out, int type, long value) throws IOException {
    if (value < 24) {
      out.write((type << 5) | (int) value);
    } else {
      out.write((type << 5) | 27);
      out.writeLong(value);
    }
  }

  private static Object read(DataInputStream in) throws IOException {
    int first = in.readUnsignedByte();
    int size = first & 31;
    long value = size < 24 ? size : size == INDEFINITE ? Integer.MAX_VALUE : 0;
    for (int i = 0; size >= 24 && size != INDEFINITE && i < (1 << (size - 24)); i++) {
      value = (value << 8) | in.readUnsignedByte();
    }
    return switch (first >> 5) {
      case 0 -> value;
      case 1 -> -1 - value;
      case 2 -> in.readNBytes((int) value);
      case 3 -> new String(in.readNBytes((int) value), UTF_8);
      case 4 -> readAll(in, value);
      case 5 -> {
        List<Object> parts = readAll(in, 2 * value);
        Map<Object, Object> map = new HashMap<>();
        for (int i = 0; i < parts.size(); i += 2) {
          map.put(parts.get(i), parts.get(i + 1));
        }
        yield map;
      }
      default -> size == INDEFINITE ? BREAK : null;
    };
  }

  private static List<Object> readAll(DataInputStream in, long count) throws IOException {
    List<Object> values = new ArrayList<>();
    while (values.size() < count) {
      Object next = read(in);
      if (BREAK.equals(next)) {
        break;
      }
      values.add(next);
    }
    return values;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
