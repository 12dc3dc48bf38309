package dev.partita.model;

/**
 * Converts {@linkplain OrderedNumber ordered numbers} to 32-bit floats without allocation. Rows of
 * vector indexes store the results, so they must never change.
 */
final class OrderedFloats {
  private static final int POSITIVE = 0x80;
  private static final int EXPONENT_BIAS = 64;

  /** These fit a long; further digits are far below the precision of a float. */
  private static final int PAIRS_USED = 9;

  /** Powers of 100. */
  private static final double[] POWERS = new double[EXPONENT_BIAS + PAIRS_USED + 1];

  static {
    for (int exponent = 0; exponent < POWERS.length; exponent++) {
      POWERS[exponent] = Double.parseDouble("1e" + 2 * exponent);
    }
  }

  private OrderedFloats() {}

  /** The number of {@code length} bytes at {@code offset}; infinite if it is out of range. */
  static float read(byte[] source, int offset, int length) {
    boolean isNegative = (source[offset] & POSITIVE) == 0;
    int flip = isNegative ? 0xFF : 0;
    int pairs = Math.min(length - 1, PAIRS_USED);
    long digits = 0;
    for (int pair = 1; pair <= pairs; pair++) {
      digits = digits * 100 + (((source[offset + pair] ^ flip) & 0xFF) >> 1);
    }
    int exponent = ((source[offset] ^ flip) & 0x7F) - EXPONENT_BIAS - pairs;
    float magnitude =
        (float) (exponent < 0 ? digits / POWERS[-exponent] : digits * POWERS[exponent]);
    return isNegative && magnitude != 0 ? -magnitude : magnitude;
  }
}
