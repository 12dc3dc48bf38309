package dev.partita.inspect.capture;

import dev.partita.inspect.traffic.Shape;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One request, as it is kept.
 *
 * @param expressions with their values
 * @param body its beginning, if it has more bytes than {@link #BODY_BYTES_MAX}
 * @param source API, DAX or DAX cache
 */
record SeenRequest(
    long wallMillis,
    Shape shape,
    String expressions,
    byte[] body,
    int bodyBytes,
    String source,
    boolean isScan,
    int itemsRead,
    int itemsReturned,
    long readHalves,
    long writeHalves,
    long nanos,
    @Nullable String error,
    @Nullable String message) {
  static final int BODY_BYTES_MAX = 2_048;

  private static final int OVERHEAD_BYTES = 320;

  int bytes() {
    int characters =
        shape.text().length()
            + shape.table().length()
            + expressions.length()
            + (message == null ? 0 : message.length());
    return OVERHEAD_BYTES + body.length + 2 * characters;
  }

  String bodyText() {
    return new String(body, StandardCharsets.UTF_8);
  }

  Map<String, Object> toTree() {
    Map<String, Object> tree = new LinkedHashMap<>();
    tree.put("Time", wallMillis / 1e3);
    tree.putAll(Shape.CODEC.toTree(shape));
    tree.put("Expressions", expressions);
    tree.put("Source", source);
    tree.put("Scan", isScan);
    tree.put("ItemsRead", itemsRead);
    tree.put("ItemsReturned", itemsReturned);
    tree.put("ReadUnits", readHalves / 2.0);
    tree.put("WriteUnits", writeHalves / 2.0);
    tree.put("Milliseconds", (double) Math.round(nanos / 1e3) / 1e3);
    if (error != null && message != null) {
      tree.put("Error", error);
      tree.put("Message", message);
    }
    tree.put("Body", bodyText());
    tree.put("BodyBytes", bodyBytes);
    return tree;
  }
}
