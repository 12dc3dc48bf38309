package dev.partita.dax.codec;

import dev.partita.dax.cbor.CborException;
import dev.partita.dax.cbor.CborWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * The order-preserving encoding of numeric sort keys. For 0.d1d2... * 10^e, a header with the sign
 * and e is followed by the digits in groups of three, ten bits each, and by a terminator that gives
 * the number of digits in the last group.
 */
final class LexDecimal {
  private static final int ZERO = 0x80;
  private static final int SHORT_EXPONENT_MAX = 62;
  private static final int GROUP_OFFSET = 12;
  private static final int GROUP_BITS = 10;
  private static final int GROUP_MASK = 1023;

  private LexDecimal() {}

  static void write(CborWriter out, BigDecimal number) {
    if (number.signum() == 0) {
      out.raw(ZERO);
      return;
    }
    // A negative number is the complement of its magnitude.
    int flip = number.signum() < 0 ? -1 : 0;
    int exponent = number.precision() - number.scale();
    if (exponent >= -SHORT_EXPONENT_MAX && exponent < SHORT_EXPONENT_MAX) {
      out.raw((0xc0 + exponent) ^ flip);
    } else {
      out.raw((exponent < 0 ? 0x81 : 0xfe) ^ flip);
      out.bigEndian(exponent ^ Integer.MIN_VALUE ^ flip, 4);
    }
    String digits = number.unscaledValue().abs().toString();
    int groups = Math.ceilDiv(digits.length(), 3);
    String padded = digits + "00";
    int pending = 0;
    int bits = 0;
    for (int i = 0; i <= groups; i++) {
      int group =
          i < groups
              ? Integer.parseInt(padded, 3 * i, 3 * i + 3, 10) + GROUP_OFFSET
              : (digits.length() - 1) % 3;
      pending = (pending << GROUP_BITS) | ((group ^ flip) & GROUP_MASK);
      for (bits += GROUP_BITS; bits >= 8; bits -= 8) {
        out.raw(pending >> (bits - 8));
      }
    }
    if (bits > 0) {
      out.raw(pending << (8 - bits));
    }
  }

  static BigDecimal read(byte[] bytes) {
    require(bytes.length > 0);
    int flip = bytes[0] >= 0 ? -1 : 0;
    int header = (bytes[0] ^ flip) & 0xff;
    if (header == ZERO) {
      require(bytes.length == 1);
      return BigDecimal.ZERO;
    }
    boolean isLong = header == 0x81 || header == 0xfe;
    int position = isLong ? 5 : 1;
    require(header != 0xff && bytes.length > position);
    long exponent =
        isLong ? ByteBuffer.wrap(bytes).getInt(1) ^ Integer.MIN_VALUE ^ flip : header - 0xc0L;
    StringBuilder digits = new StringBuilder();
    int pending = 0;
    int bits = 0;
    while (digits.length() < Numbers.DIGITS_MAX) {
      for (; bits < GROUP_BITS; bits += 8) {
        require(position < bytes.length);
        pending = (pending << 8) | (bytes[position++] & 0xff);
      }
      bits -= GROUP_BITS;
      int group = ((pending >> bits) ^ flip) & GROUP_MASK;
      if (group < 3) {
        require(!digits.isEmpty() && position == bytes.length);
        digits.setLength(digits.length() - 2 + group);
        BigInteger mantissa = new BigInteger(digits.toString());
        return Numbers.decimal(
            flip == 0 ? mantissa : mantissa.negate(), exponent - digits.length());
      }
      require(group >= GROUP_OFFSET && group < 1000 + GROUP_OFFSET);
      digits.append(Integer.toString(1000 + group - GROUP_OFFSET), 1, 4);
    }
    throw Numbers.tooManyDigits();
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new CborException("a numeric sort key is malformed");
    }
  }
}
