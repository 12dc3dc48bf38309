package dev.partita.dax.codec;

import dev.partita.dax.cbor.Cbor;
import dev.partita.dax.cbor.CborException;
import dev.partita.dax.cbor.CborReader;
import dev.partita.dax.cbor.CborWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;

/** Numbers in CBOR: integers, bignums, decimal fractions and, from clients only, floats. */
final class Numbers {
  private static final int TAG_POSITIVE = 2;
  private static final int TAG_NEGATIVE = 3;
  private static final int TAG_DECIMAL = 4;

  /** Far above DynamoDB's limits, which the backend checks, but small enough to convert quickly. */
  static final int DIGITS_MAX = 600;

  private static final int EXPONENT_MAX = 1_000_000;

  private Numbers() {}

  /**
   * The one form of a number that replies and cache keys use: no exponent and no trailing zeros
   * after the point, so that clients print it as DynamoDB does.
   */
  static BigDecimal canonical(BigDecimal number) {
    BigDecimal stripped = number.stripTrailingZeros();
    return stripped.scale() < 0 && stripped.scale() > -DIGITS_MAX / 2
        ? stripped.setScale(0)
        : stripped;
  }

  /** The number {@code mantissa * 10^exponent}. */
  static BigDecimal decimal(BigInteger mantissa, long exponent) {
    return new BigDecimal(mantissa, -Math.clamp(exponent, -EXPONENT_MAX, EXPONENT_MAX));
  }

  static DaxException tooManyDigits() {
    return DaxException.invalid("Attempting to store more than 38 significant digits in a Number");
  }

  static BigDecimal read(CborReader in) {
    if (in.peekType() == Cbor.SIMPLE) {
      double value = in.floating();
      if (!Double.isFinite(value)) {
        throw DaxException.invalid(
            "The parameter cannot be converted to a numeric value: " + value);
      }
      return BigDecimal.valueOf(value);
    }
    if (in.peekType() != Cbor.TAG || in.duplicate().head(Cbor.TAG) != TAG_DECIMAL) {
      return new BigDecimal(readInteger(in));
    }
    in.head(Cbor.TAG);
    if (in.container(Cbor.ARRAY) != 2) {
      throw new CborException("a decimal fraction needs two elements");
    }
    long exponent = in.integer();
    return decimal(readInteger(in), exponent);
  }

  private static BigInteger readInteger(CborReader in) {
    if (in.peekType() != Cbor.TAG) {
      boolean negative = in.peekType() == Cbor.NEGATIVE;
      long argument = in.head(negative ? Cbor.NEGATIVE : Cbor.UNSIGNED);
      BigInteger value = BigInteger.valueOf(argument & Long.MAX_VALUE);
      value = argument < 0 ? value.setBit(Long.SIZE - 1) : value;
      return negative ? value.not() : value;
    }
    long tag = in.head(Cbor.TAG);
    if (tag != TAG_POSITIVE && tag != TAG_NEGATIVE) {
      throw new CborException("unknown tag " + tag);
    }
    byte[] magnitude = in.content(Cbor.BYTES);
    if (magnitude.length > DIGITS_MAX / 3) {
      throw tooManyDigits();
    }
    BigInteger value = new BigInteger(1, magnitude);
    return tag == TAG_NEGATIVE ? value.not() : value;
  }

  static CborWriter write(CborWriter out, BigDecimal number) {
    BigDecimal canonical = canonical(number);
    if (canonical.scale() != 0) {
      out.head(Cbor.TAG, TAG_DECIMAL).array(2).integer(-canonical.scale());
    }
    BigInteger value = canonical.unscaledValue();
    if (value.bitLength() < Long.SIZE) {
      return out.integer(value.longValue());
    }
    boolean negative = value.signum() < 0;
    byte[] magnitude = (negative ? value.not() : value).toByteArray();
    return out.head(Cbor.TAG, negative ? TAG_NEGATIVE : TAG_POSITIVE)
        .bytes(Arrays.copyOfRange(magnitude, magnitude[0] == 0 ? 1 : 0, magnitude.length));
  }
}
