package dev.partita.model;

import dev.partita.base.Bytes;
import java.util.Map;

/**
 * Estimates the heap memory of values. Memory limits use these sizes; AWS's limits and capacity
 * units use {@link ItemSizes}. Small values in lists, maps and sets can take fifty times their size
 * by AWS's rules.
 *
 * <p>Accurate within a factor of two on a 64-bit JVM. Shared objects (empty lists and maps, small
 * integers, true, false and null) count as 0. Takes time proportional to the number of values. The
 * values of one request or item never exceed an int.
 */
public final class HeapSizes {
  /** A list with elements. An empty list counts as 0. */
  public static final int LIST = 56;

  /** Each element of a list, in addition to the element's own size. */
  public static final int LIST_ELEMENT = 4;

  /** A map with several entries. An empty map counts as 0. */
  public static final int MAP = 128;

  /** Each entry of a map with several, in addition to its name and value. */
  public static final int MAP_ENTRY = 40;

  /** A map with one entry, in addition to its name and value. */
  public static final int MAP_OF_ONE = 56;

  /** The object around a string, number or binary. */
  public static final int VALUE = 16;

  private static final int SET = 112;
  private static final int SET_ELEMENT = 40;
  private static final int SET_OF_ONE = 32;
  private static final int STRING = 40;

  /** Less than for other strings: similar maps usually share their names. */
  private static final int NAME = 24;

  private static final int BINARY = 32;
  private static final int INTEGER = 24;
  private static final int DECIMAL = 88;

  private HeapSizes() {}

  /** The size of a map of attributes. */
  public static int of(Map<String, AttributeValue> attributes) {
    int count = attributes.size();
    int bytes = count == 0 ? 0 : count == 1 ? MAP_OF_ONE : MAP + MAP_ENTRY * count;
    for (Map.Entry<String, AttributeValue> attribute : attributes.entrySet()) {
      bytes += ofName(attribute.getKey()) + of(attribute.getValue());
    }
    return bytes;
  }

  /** The size of a value, including nested values. */
  public static int of(AttributeValue value) {
    return switch (value) {
      case AttributeValue.StringValue(String text) -> VALUE + ofText(text);
      case AttributeValue.NumberValue(DecimalNumber number) -> ofNumberValue(number);
      case AttributeValue.BinaryValue(Bytes bytes) -> VALUE + ofBinary(bytes);
      case AttributeValue.BooleanValue _ -> 0;
      case AttributeValue.NullValue _ -> 0;
      case AttributeValue.ListValue list -> {
        int bytes = list.values().isEmpty() ? 0 : LIST;
        for (AttributeValue element : list.values()) {
          bytes += LIST_ELEMENT + of(element);
        }
        yield bytes;
      }
      case AttributeValue.MapValue map -> of(map.values());
      case AttributeValue.StringSetValue set -> {
        int bytes = ofSet(set.values().size());
        for (String element : set.values()) {
          bytes += ofText(element);
        }
        yield bytes;
      }
      case AttributeValue.NumberSetValue set -> {
        int bytes = ofSet(set.values().size());
        for (DecimalNumber element : set.values()) {
          bytes += ofNumber(element);
        }
        yield bytes;
      }
      case AttributeValue.BinarySetValue set -> {
        int bytes = ofSet(set.values().size());
        for (Bytes element : set.values()) {
          bytes += ofBinary(element);
        }
        yield bytes;
      }
    };
  }

  /** The size of the name of an attribute or map entry. */
  public static int ofName(String name) {
    return NAME + name.length();
  }

  /** The size of a set with {@code count} elements, without the elements. */
  public static int ofSet(int count) {
    return count == 1 ? SET_OF_ONE : SET + SET_ELEMENT * count;
  }

  /** The size of a string that is not part of another value. */
  public static int ofText(String text) {
    return STRING + text.length();
  }

  /** The size of a number value. */
  public static int ofNumberValue(DecimalNumber number) {
    return number.isShared() ? 0 : VALUE + ofNumber(number);
  }

  /** The size of a number in a set. */
  public static int ofNumber(DecimalNumber number) {
    return number.isShared() ? 0 : number.isSmall() ? INTEGER : DECIMAL;
  }

  /** The size of a byte string that is not part of another value. */
  public static int ofBinary(Bytes bytes) {
    return BINARY + bytes.size();
  }
}
