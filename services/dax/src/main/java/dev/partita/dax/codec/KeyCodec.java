package dev.partita.dax.codec;

import dev.partita.base.Bytes;
import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import dev.partita.model.AttributeType;
import dev.partita.model.KeyAttribute;
import dev.partita.model.KeySchema;
import dev.partita.model.KeyType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Encodes the primary keys of one table. A key is its values without names. The last value is raw
 * unless it is a number; a partition key before a sort key is CBOR.
 */
public record KeyCodec(KeySchema schema) {
  /** The codec for the {@code Table} of a DescribeTable response. */
  public static KeyCodec of(Json table) {
    Map<String, String> types = new HashMap<>();
    for (Json definition : table.get("AttributeDefinitions").elements()) {
      types.put(definition.get("AttributeName").text(), definition.get("AttributeType").text());
    }
    List<KeyAttribute> attributes = new ArrayList<>();
    for (Json element : table.get("KeySchema").elements()) {
      String name = element.get("AttributeName").text();
      attributes.add(
          new KeyAttribute(
              name,
              KeyType.valueOf(element.get("KeyType").text()),
              AttributeType.valueOf(types.getOrDefault(name, ""))));
    }
    return new KeyCodec(KeySchema.of(attributes));
  }

  /** Writes the names and types, partition key first. */
  public CborWriter writeSchema(CborWriter out) {
    List<KeyAttribute> attributes = schema.attributes();
    out.map(attributes.size());
    attributes.forEach(attribute -> out.text(attribute.name()).text(attribute.type().name()));
    return out;
  }

  /** Whether the key has a number, which clients encode in several ways. */
  public boolean hasNumber() {
    KeyAttribute sortKey = schema.sortKey();
    return schema.partitionKey().type() == AttributeType.N
        || (sortKey != null && sortKey.type() == AttributeType.N);
  }

  /** Reads all of {@code in} as a key. */
  public CborItem decode(CborReader in) {
    CborItem key = new CborItem();
    KeyAttribute partitionKey = schema.partitionKey();
    KeyAttribute sortKey = schema.sortKey();
    CborWriter first = new CborWriter();
    if (partitionKey.type() == AttributeType.N) {
      Numbers.write(first, Numbers.read(in));
    } else {
      int type = stringType(partitionKey);
      first.string(type, sortKey == null ? in.rest() : in.content(type));
    }
    key.values().put(partitionKey.name(), first.toBytes());
    if (sortKey != null) {
      CborWriter second =
          sortKey.type() == AttributeType.N
              ? Numbers.write(new CborWriter(), LexDecimal.read(in.rest()))
              : new CborWriter().string(stringType(sortKey), in.rest());
      key.values().put(sortKey.name(), second.toBytes());
    }
    in.expectEnd();
    return key;
  }

  /** The key of an item. Equal keys have equal bytes. */
  public Bytes encode(CborItem item) {
    KeyAttribute partitionKey = schema.partitionKey();
    KeyAttribute sortKey = schema.sortKey();
    byte[] first = item.require(partitionKey.name());
    if (sortKey == null) {
      boolean isNumber = partitionKey.type() == AttributeType.N;
      return Bytes.wrap(isNumber ? first : new CborReader(first).content(stringType(partitionKey)));
    }
    CborWriter out = new CborWriter().raw(first);
    CborReader second = new CborReader(item.require(sortKey.name()));
    if (sortKey.type() == AttributeType.N) {
      LexDecimal.write(out, Numbers.read(second));
    } else {
      out.raw(second.content(stringType(sortKey)));
    }
    return Bytes.wrap(out.toBytes());
  }

  private static int stringType(KeyAttribute attribute) {
    return attribute.type() == AttributeType.S ? Cbor.TEXT : Cbor.BYTES;
  }
}
