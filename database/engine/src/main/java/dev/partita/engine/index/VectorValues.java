package dev.partita.engine.index;

import dev.partita.model.AttributeType;
import dev.partita.model.AttributeValue;
import dev.partita.model.DecimalNumber;
import dev.partita.model.Item;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the vector and the filter attributes of an item that is written.
 *
 * <p>Source: answers of AWS, August 2026.
 */
final class VectorValues {
  private static final String INVALID = "One or more parameter values were invalid. ";

  private VectorValues() {}

  /**
   * Why {@code item} cannot be written; null if it can.
   *
   * @param before attributes that are as in this item are not checked: it may be older than the
   *     index
   */
  static @Nullable String problem(IndexDefinition index, Item before, Item item) {
    VectorSchema schema = index.vector();
    if (schema == null) {
      return null;
    }
    if (schema.vectorOfItem(item) == null) {
      AttributeValue value = changed(schema.attribute(), before, item);
      if (value != null) {
        return INVALID + vectorProblem(schema, value) + " IndexName: " + index.name();
      }
    }
    for (VectorSchema.SearchAttribute filter : schema.filters()) {
      AttributeValue value = changed(filter.name(), before, item);
      if (value != null && value.type() != filter.type()) {
        return typeMismatch(index, filter.name(), filter.type(), value.type());
      }
    }
    return null;
  }

  /** The error for an attribute of the search schema. */
  static String typeMismatch(
      IndexDefinition index, String attribute, AttributeType expected, AttributeType actual) {
    return INVALID
        + "Attribute '%s' type mismatch. Expected: %s, Actual: %s. IndexName: %s"
            .formatted(attribute, expected, actual, index.name());
  }

  private static @Nullable AttributeValue changed(String name, Item before, Item item) {
    AttributeValue value = item.get(name);
    return value == null || value.equals(before.get(name)) ? null : value;
  }

  private static String vectorProblem(VectorSchema schema, AttributeValue value) {
    String name = schema.attribute();
    if (!(value instanceof AttributeValue.ListValue(List<AttributeValue> elements))) {
      return "Invalid type for parameter %s, Expected: 32-bit floating point number list"
          .formatted(name);
    }
    for (int i = 0; elements.size() == schema.dimensions() && i < elements.size(); i++) {
      if (!(elements.get(i) instanceof AttributeValue.NumberValue(DecimalNumber number))) {
        return "Invalid type for parameter %s[%d], Expected: 32-bit floating point number,"
                .formatted(name, i)
            + " Actual: %s.".formatted(elements.get(i).type());
      }
      if (Float.isInfinite(number.toFloat())) {
        return "Invalid value for parameter %s[%d], Value: %s is outside valid range"
                .formatted(name, i, number.toBigDecimal())
            + " [-3.4028235E38, 3.4028235E38].";
      }
    }
    return "Invalid size for parameter %s, Expected: %d, Actual: %d"
        .formatted(name, schema.dimensions(), elements.size());
  }
}
