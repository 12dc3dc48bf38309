package dev.partita.dax.codec;

import com.fasterxml.jackson.core.JsonParser;
import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An item or a key.
 *
 * @param values each in CBOR, sorted by name as clients sort them
 */
public record CborItem(SortedMap<String, byte[]> values) {
  /** An item without attributes, to be filled. */
  public CborItem() {
    this(new TreeMap<>());
  }

  /** Transcodes an item from DynamoDB JSON. */
  public static CborItem of(Json json) {
    CborItem item = new CborItem();
    try (JsonParser parser = json.parser()) {
      parser.nextToken();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        parser.nextToken();
        CborWriter value = new CborWriter();
        Values.toCbor(parser, value);
        item.values.put(name, value.toBytes());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return item;
  }

  /** Reads a key of an index: a map from names to values. */
  public static CborItem readCompoundKey(CborReader in) {
    CborItem key = new CborItem();
    int length = in.container(Cbor.MAP);
    for (int i = 0; in.hasNext(length, i); i++) {
      Arguments.checkCount(i);
      key.values.put(in.text(), in.raw());
    }
    in.expectEnd();
    return key;
  }

  /** Writes the item as the key of an index, in a byte string. */
  public void writeCompoundKey(CborWriter out) {
    CborWriter key = new CborWriter().openMap();
    values.forEach((name, value) -> key.text(name).raw(value));
    out.bytes(key.end());
  }

  /**
   * The value of an attribute.
   *
   * @throws IllegalStateException if there is none
   */
  public byte[] require(String name) {
    byte[] value = values.get(name);
    if (value == null) {
      throw new IllegalStateException("An item lacks a key attribute");
    }
    return value;
  }
}
