package dev.partita.engine.index;

import dev.partita.base.Bytes;
import dev.partita.base.InvariantBrokenException;
import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.Item;
import dev.partita.model.ItemSizes;
import dev.partita.model.api.DistanceFunction;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a vector index has beyond key and projection. Its rows contain the vector as a binary value
 * of little-endian 32-bit floats.
 *
 * @param attribute the list of numbers in items
 * @param searchAttributes the HASH and filter attributes, in the order of their definition
 */
public record VectorSchema(
    String attribute,
    int dimensions,
    DistanceFunction distance,
    List<SearchAttribute> searchAttributes) {

  /** The most dimensions of a vector. */
  public static final int DIMENSIONS_MAX = 4096;

  /** The least that a write or a search is charged, in bytes. */
  public static final int CHARGED_BYTES_MIN = 1024;

  /** An attribute that search conditions may name. */
  public record SearchAttribute(String name, AttributeType type, boolean isHash) {

    /** Its value in an item; null if that is missing or has another type. */
    public @Nullable AttributeValue of(Item item) {
      AttributeValue value = item.get(name);
      return value != null && value.type() == type ? value : null;
    }
  }

  /** The HASH attribute; null if searches cover the whole index. */
  public @Nullable SearchAttribute hash() {
    return searchAttributes.stream().filter(SearchAttribute::isHash).findAny().orElse(null);
  }

  /** The inline filter attributes. */
  public List<SearchAttribute> filters() {
    return searchAttributes.stream().filter(each -> !each.isHash).toList();
  }

  /** The vector of an item; null unless it has a valid one. */
  public float @Nullable [] vectorOfItem(Item item) {
    float[] vector = item.floats(attribute);
    if (vector == null || vector.length != dimensions) {
      return null;
    }
    for (float component : vector) {
      if (Float.isInfinite(component)) {
        return null;
      }
    }
    return vector;
  }

  /** The vector of a row of the index. */
  public float[] vectorOfRow(Item row) {
    return vectorOfRow(row, new float[dimensions]);
  }

  /** The same in the array {@code vector}, which is returned. */
  public float[] vectorOfRow(Item row, float[] vector) {
    ByteBuffer bytes = row.binary(attribute);
    if (bytes == null || bytes.remaining() != dimensions * Float.BYTES) {
      throw new InvariantBrokenException("row of a vector index has no vector");
    }
    bytes.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().get(vector);
    return vector;
  }

  /** The value that stands for a vector in a row. */
  public static AttributeValue pack(float[] vector) {
    ByteBuffer bytes = ByteBuffer.allocate(vector.length * Float.BYTES);
    bytes.order(ByteOrder.LITTLE_ENDIAN).asFloatBuffer().put(vector);
    return new AttributeValue.BinaryValue(Bytes.wrap(bytes.array()));
  }

  /** The size of the vector attribute in a row: its name and four bytes for each dimension. */
  public int packedSize() {
    return ItemSizes.ofName(attribute) + dimensions * Float.BYTES;
  }

  /**
   * The size by which a write of {@code item} is charged: vectors count as {@link #packedSize}.
   *
   * @param vectors of the table's indexes, each with another attribute
   */
  public static int writtenSize(List<VectorSchema> vectors, Item item) {
    Item rest = item;
    int packed = 0;
    for (VectorSchema vector : vectors) {
      if (vector.vectorOfItem(item) != null) {
        rest = Item.of(rest.attributesExcept(vector.attribute));
        packed += vector.packedSize();
      }
    }
    return rest.size() + packed;
  }
}
