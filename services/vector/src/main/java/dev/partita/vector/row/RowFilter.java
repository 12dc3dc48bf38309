package dev.partita.vector.row;

import dev.partita.engine.index.VectorSchema.SearchAttribute;
import dev.partita.model.AttributeValue;
import dev.partita.model.AttributeValue.NumberValue;
import dev.partita.model.Item;
import java.util.List;
import java.util.Set;

/**
 * A search condition that fits an index. Numbers compare as doubles, as on AWS. A value of another
 * type than the search schema's counts as missing.
 */
public sealed interface RowFilter {

  /** Matches every row. */
  RowFilter ALL = new And(List.of());

  /** Whether a row of the index passes. */
  boolean matches(Item row);

  /** The double by which a number is compared. */
  static double toDouble(AttributeValue number) {
    return ((NumberValue) number).value().toBigDecimal().doubleValue();
  }

  /** True if all parts are. */
  record And(List<RowFilter> parts) implements RowFilter {
    @Override
    public boolean matches(Item row) {
      for (RowFilter part : parts) {
        if (!part.matches(row)) {
          return false;
        }
      }
      return true;
    }
  }

  /** True if any part is. */
  record Or(List<RowFilter> parts) implements RowFilter {
    @Override
    public boolean matches(Item row) {
      return parts.stream().anyMatch(part -> part.matches(row));
    }
  }

  /** True if the part is false. */
  record Not(RowFilter part) implements RowFilter {
    @Override
    public boolean matches(Item row) {
      return !part.matches(row);
    }
  }

  /** True if the row has the attribute. */
  record Exists(SearchAttribute attribute) implements RowFilter {
    @Override
    public boolean matches(Item row) {
      return attribute.of(row) != null;
    }
  }

  /** True if a string or binary attribute has one of the values. */
  record OneOf(SearchAttribute attribute, Set<AttributeValue> values) implements RowFilter {
    @Override
    public boolean matches(Item row) {
      AttributeValue value = attribute.of(row);
      return value != null && values.contains(value);
    }
  }

  /** True if a number attribute has one of the values. */
  record OneOfNumbers(SearchAttribute attribute, Set<Double> values) implements RowFilter {
    @Override
    public boolean matches(Item row) {
      AttributeValue value = attribute.of(row);
      return value != null && values.contains(toDouble(value));
    }
  }

  /** True if a number attribute is within the bounds, which are included. */
  record Range(SearchAttribute attribute, double low, double high) implements RowFilter {
    @Override
    public boolean matches(Item row) {
      AttributeValue value = attribute.of(row);
      if (value == null) {
        return false;
      }
      double number = toDouble(value);
      return low <= number && number <= high;
    }
  }
}
