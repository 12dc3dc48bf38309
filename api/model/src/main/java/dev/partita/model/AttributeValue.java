package dev.partita.model;

import dev.partita.base.Bytes;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A value of one of DynamoDB's ten types. Immutable. Maps keep their insertion order, sets have the
 * order described at {@link SetMembers}; neither order matters for equality.
 *
 * <p>Source: AWS, "Supported data types and naming rules in Amazon DynamoDB".
 */
public sealed interface AttributeValue {

  /** The type of this value. */
  AttributeType type();

  /** A string, ordered by its UTF-8 bytes. May be empty, except in a key. */
  record StringValue(String value) implements AttributeValue {
    @Override
    public AttributeType type() {
      return AttributeType.S;
    }
  }

  /** A decimal of up to 38 significant digits. */
  record NumberValue(DecimalNumber value) implements AttributeValue {
    private static final NumberValue[] SHARED = new NumberValue[DecimalNumber.SHARED_COUNT];

    static {
      for (int number = 0; number < SHARED.length; number++) {
        SHARED[number] = new NumberValue(DecimalNumber.of(number));
      }
    }

    /** The value {@code number}. Small integers share one object each. */
    public static NumberValue of(DecimalNumber number) {
      return number.isShared() ? SHARED[(int) number.smallValue()] : new NumberValue(number);
    }

    @Override
    public AttributeType type() {
      return AttributeType.N;
    }
  }

  /** A byte string, ordered as unsigned bytes. May be empty, except in a key. */
  record BinaryValue(Bytes value) implements AttributeValue {
    @Override
    public AttributeType type() {
      return AttributeType.B;
    }
  }

  /** True or false. */
  enum BooleanValue implements AttributeValue {
    FALSE,
    TRUE;

    /** Converts a Java boolean. */
    public static BooleanValue of(boolean value) {
      return value ? TRUE : FALSE;
    }

    /** This value as a Java boolean. */
    public boolean value() {
      return this == TRUE;
    }

    @Override
    public AttributeType type() {
      return AttributeType.BOOL;
    }
  }

  /** The null value. An attribute with this value exists. */
  enum NullValue implements AttributeValue {
    NULL;

    @Override
    public AttributeType type() {
      return AttributeType.NULL;
    }
  }

  /** An ordered list of values. Their types may differ. */
  record ListValue(List<AttributeValue> values) implements AttributeValue {
    /** A list without elements. */
    public static final ListValue EMPTY = new ListValue(Collections.emptyList());

    @Override
    public AttributeType type() {
      return AttributeType.L;
    }
  }

  /** A map from names to values. */
  record MapValue(Map<String, AttributeValue> values) implements AttributeValue {
    /** A map without entries. */
    public static final MapValue EMPTY = new MapValue(Collections.emptyMap());

    @Override
    public AttributeType type() {
      return AttributeType.M;
    }
  }

  /** A set of at least one string. */
  record StringSetValue(Set<String> values) implements AttributeValue {
    @Override
    public AttributeType type() {
      return AttributeType.SS;
    }
  }

  /** A set of at least one number. */
  record NumberSetValue(Set<DecimalNumber> values) implements AttributeValue {
    @Override
    public AttributeType type() {
      return AttributeType.NS;
    }
  }

  /** A set of at least one byte string. */
  record BinarySetValue(Set<Bytes> values) implements AttributeValue {
    @Override
    public AttributeType type() {
      return AttributeType.BS;
    }
  }
}
