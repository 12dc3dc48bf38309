package dev.partita.protocol.encoding;

import dev.partita.model.Item;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** A reusable buffer for JSON documents that contain items. Not thread-safe. */
public final class ItemJson {
  private final JsonWriter json = new JsonWriter(1024);
  private final ItemWriter items = new ItemWriter(json);

  /**
   * Streams the next document to {@code out}, where {@link #drainTo} must finish it. An item of 400
   * KB can take 18 MB as JSON. Until then, a failure to write is an {@code UncheckedIOException}.
   */
  public ItemJson streamTo(OutputStream out) {
    json.spillTo(out);
    return this;
  }

  public ItemJson startObject() {
    json.startObject();
    return this;
  }

  public ItemJson endObject() {
    json.endObject();
    return this;
  }

  /** Writes a member whose value is an item; nothing if the item is null. */
  public ItemJson member(String name, @Nullable Item item) {
    if (item != null) {
      json.name(name);
      items.write(item);
    }
    return this;
  }

  /** Writes the document to {@code out} and empties the buffer. */
  public void drainTo(OutputStream out) throws IOException {
    json.drainTo(out);
  }

  /** The item in DynamoDB JSON, as UTF-8. */
  public static byte[] encode(Item item) {
    ItemJson buffer = new ItemJson();
    buffer.items.write(item);
    return buffer.json.toBytes();
  }

  /** Like {@link #encode}, with Base64 applied twice to binary values, as in Kinesis records. */
  public static byte[] encodeBinaryTwice(Item item) {
    JsonWriter json = new JsonWriter(1024);
    new ItemWriter(json, /* encodesTwice= */ true).write(item);
    return json.toBytes();
  }
}
