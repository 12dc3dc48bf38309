package dev.partita.model;

import dev.partita.base.Bytes;
import dev.partita.base.Invariant;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The attributes of an item. Immutable. Contains a map, the encoded body, or both. Each is created
 * from the other when first needed and then kept, except that a large body's map is not. Equality
 * does not depend on the order of attributes.
 *
 * <p>For an encoded item, {@link #get}, {@link #contains}, {@link #size} and {@link #walk} read the
 * body directly, without decoding all of it. {@code docs/internals/formats.md} describes the
 * format.
 */
public final class Item {
  /** An item without attributes. Conditions are evaluated on it if there is no item. */
  public static final Item EMPTY = of(Map.of());

  /** Means that the size must be computed. */
  public static final int SIZE_UNKNOWN = -1;

  /** Decoded attributes of larger bodies are not kept: they can take fifty times the memory. */
  private static final int KEPT_DECODED_BYTES_MAX = 4 << 10;

  /** Space for tags and lengths, so that the first array is nearly always large enough. */
  private static final int ENCODED_OVERHEAD_EXPECTED = 32;

  /** The memory of this object and of the wrapper around its attributes. */
  private static final int HEAP_BYTES = 48;

  /**
   * The memory of the record around a body, its array, and the envelope that the item was stored
   * in.
   */
  private static final int BODY_HEAP_BYTES = 80;

  /** Concurrent callers may create the map or the body twice; the results are equal. */
  private @Nullable Map<String, AttributeValue> attributes;

  private @Nullable Body body;
  private int size;

  /** The last result of {@link #floats}: a write needs its vector several times. */
  private @Nullable Floats floats;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Floats(String name, float[] values) {}

  private record Body(byte[] bytes, int offset, int length) {
    ItemDecoder decoder() {
      return new ItemDecoder(bytes, offset, length);
    }
  }

  private Item(@Nullable Map<String, AttributeValue> attributes, @Nullable Body body, int size) {
    this.attributes = attributes;
    this.body = body;
    this.size = size;
  }

  /** Wraps {@code attributes} without copying: the caller must not change the map afterwards. */
  public static Item of(Map<String, AttributeValue> attributes) {
    return new Item(Collections.unmodifiableMap(attributes), null, SIZE_UNKNOWN);
  }

  /** Wraps the encoded body without copying: the caller must not change the bytes afterwards. */
  public static Item ofEncoded(byte[] body, int offset, int length) {
    return ofEncoded(body, offset, length, SIZE_UNKNOWN);
  }

  /**
   * Like the method above.
   *
   * @param size the result of {@link #size}, or {@link #SIZE_UNKNOWN}
   */
  public static Item ofEncoded(byte[] body, int offset, int length, int size) {
    Invariant.check(
        offset >= 0 && length >= 0 && length <= body.length - offset,
        "Stored item is outside its bytes");
    return new Item(null, new Body(body, offset, length), size);
  }

  /** Like {@link #ofEncoded(byte[], int, int)}, with the whole array as body. */
  public static Item ofEncoded(byte[] body) {
    return ofEncoded(body, 0, body.length);
  }

  /** The value of the top-level attribute {@code name}, or null if there is none. */
  public @Nullable AttributeValue get(String name) {
    Map<String, AttributeValue> known = attributes;
    return known != null ? known.get(name) : body().decoder().find(name);
  }

  /** Whether there is a top-level attribute {@code name}. */
  public boolean contains(String name) {
    Map<String, AttributeValue> known = attributes;
    return known != null ? known.containsKey(name) : body().decoder().seek(name);
  }

  /**
   * All attributes by name, unmodifiable. For a large encoded item, each call decodes them again.
   */
  public Map<String, AttributeValue> attributes() {
    Map<String, AttributeValue> known = attributes;
    if (known == null) {
      Body encoded = body();
      known = Collections.unmodifiableMap(encoded.decoder().attributes());
      if (encoded.length <= KEPT_DECODED_BYTES_MAX) {
        attributes = known;
      }
    }
    return known;
  }

  /** The same item. A large one keeps only its encoded body, which takes less memory. */
  public Item compact() {
    int bytes = size();
    return attributes == null || bytes <= KEPT_DECODED_BYTES_MAX || bytes > ItemSizes.ITEM_SIZE_MAX
        ? this
        : ofEncoded(encoded(), 0, encoded().length, bytes);
  }

  /** A new, modifiable map of the other attributes. The value of {@code name} is not decoded. */
  public Map<String, AttributeValue> attributesExcept(String name) {
    Map<String, AttributeValue> known = attributes;
    if (known == null) {
      return body().decoder().attributesExcept(name);
    }
    Map<String, AttributeValue> others = new LinkedHashMap<>(known);
    others.remove(name);
    return others;
  }

  /**
   * The attribute {@code name} as 32-bit floats, of which those out of range are infinite; null
   * unless it is a list of numbers. The caller must not change the array.
   */
  public float @Nullable [] floats(String name) {
    Floats known = floats;
    if (known != null && known.name.equals(name)) {
      return known.values;
    }
    float[] values = body().decoder().floats(name);
    floats = values == null ? null : new Floats(name, values);
    return values;
  }

  /** A read-only view of the attribute {@code name}, without a copy; null unless it is binary. */
  public @Nullable ByteBuffer binary(String name) {
    return body().decoder().binary(name);
  }

  /** Whether there are no attributes. */
  public boolean isEmpty() {
    Map<String, AttributeValue> known = attributes;
    return known != null ? known.isEmpty() : body().decoder().isEmpty();
  }

  /** Whether the encoded body already exists. */
  public boolean isEncoded() {
    return body != null;
  }

  /**
   * The encoded body. The caller must not change it; it is copied only if it is part of a larger
   * array.
   */
  public byte[] encoded() {
    Body known = body();
    return known.offset == 0 && known.length == known.bytes.length
        ? known.bytes
        : Arrays.copyOfRange(known.bytes, known.offset, known.offset + known.length);
  }

  private Body body() {
    Body known = body;
    if (known == null) {
      Map<String, AttributeValue> content = attributes();
      byte[] bytes =
          new ItemEncoder(size() + content.size() * 4 + ENCODED_OVERHEAD_EXPECTED).encode(content);
      known = new Body(bytes, 0, bytes.length);
      body = known;
    }
    return known;
  }

  /** The size in bytes by AWS's rules: the names in UTF-8 and the sizes of the values. */
  public int size() {
    int known = size;
    if (known == SIZE_UNKNOWN) {
      Map<String, AttributeValue> content = attributes;
      known = content != null ? ItemSizes.of(content) : body().decoder().itemSize();
      size = known;
    }
    return known;
  }

  /**
   * The length of the encoded body, or {@link #size()} if there is none: a lower bound of the
   * memory used, available without decoding. The objects may take far more; see {@link
   * #heapBytes()}.
   */
  public int retainedBytes() {
    Body known = body;
    return known == null ? size() : known.length;
  }

  /**
   * The estimated memory that the item takes now, encoded body and decoded attributes together; see
   * {@link HeapSizes}. Fast for an item that is not decoded, otherwise proportional to the number
   * of values. Changes when the item is encoded or decoded.
   */
  public int heapBytes() {
    Map<String, AttributeValue> decoded = attributes;
    Body encoded = body;
    Floats vector = floats;
    return HEAP_BYTES
        + (vector == null ? 0 : vector.values.length * Float.BYTES)
        + (decoded == null ? 0 : HeapSizes.of(decoded))
        + (encoded == null ? 0 : BODY_HEAP_BYTES + encoded.length);
  }

  /** Passes every name and value to {@code visitor}, in order, without building a tree. */
  public void walk(ItemVisitor visitor) {
    Map<String, AttributeValue> known = attributes;
    if (known != null) {
      walk(known, visitor);
    } else {
      body().decoder().walk(visitor);
    }
  }

  /** Passes a single value to {@code visitor}, such as the old value of an attribute. */
  public static void walk(AttributeValue value, ItemVisitor visitor) {
    switch (value) {
      case AttributeValue.StringValue(String text) -> visitor.string(text);
      case AttributeValue.NumberValue(DecimalNumber number) -> visitor.number(number.toString());
      case AttributeValue.BinaryValue(Bytes bytes) -> binary(bytes, visitor);
      case AttributeValue.BooleanValue bool -> visitor.bool(bool.value());
      case AttributeValue.NullValue _ -> visitor.nullValue();
      case AttributeValue.ListValue list -> {
        visitor.startList(list.values().size());
        list.values().forEach(element -> walk(element, visitor));
        visitor.endList();
      }
      case AttributeValue.MapValue map -> {
        visitor.startMap(map.values().size());
        walk(map.values(), visitor);
        visitor.endMap();
      }
      case AttributeValue.StringSetValue set -> {
        visitor.startSet(AttributeType.SS, set.values().size());
        set.values().forEach(visitor::string);
        visitor.endSet();
      }
      case AttributeValue.NumberSetValue set -> {
        visitor.startSet(AttributeType.NS, set.values().size());
        set.values().forEach(element -> visitor.number(element.toString()));
        visitor.endSet();
      }
      case AttributeValue.BinarySetValue set -> {
        visitor.startSet(AttributeType.BS, set.values().size());
        set.values().forEach(element -> binary(element, visitor));
        visitor.endSet();
      }
    }
  }

  private static void walk(Map<String, AttributeValue> entries, ItemVisitor visitor) {
    for (Map.Entry<String, AttributeValue> entry : entries.entrySet()) {
      visitor.name(entry.getKey());
      walk(entry.getValue(), visitor);
    }
  }

  private static void binary(Bytes bytes, ItemVisitor visitor) {
    visitor.binary(bytes.array(), 0, bytes.size());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other == this
        || (other instanceof Item item
            && (hasSameBody(item) || attributes().equals(item.attributes())));
  }

  /** Equal bodies mean equal items, but equal items may have different bodies. */
  private boolean hasSameBody(Item other) {
    Body own = body;
    Body others = other.body;
    return own != null
        && others != null
        && Arrays.equals(
            own.bytes,
            own.offset,
            own.offset + own.length,
            others.bytes,
            others.offset,
            others.offset + others.length);
  }

  @Override
  public int hashCode() {
    return attributes().hashCode();
  }

  /** The attributes, for log lines and tests. */
  @Override
  public String toString() {
    return attributes().toString();
  }
}
