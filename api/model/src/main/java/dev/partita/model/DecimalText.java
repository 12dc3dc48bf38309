package dev.partita.model;

/**
 * Parses any valid form of a number in one pass, whatever its length. An instance is used once.
 *
 * <p>AWS has two ways to read a number. Both accept the same numbers but word some errors
 * differently. Source: paritysuite/dynamodb-conformance, error-messages/valueLayers and
 * limits/numberExponent, captured on AWS in October 2026.
 */
final class DecimalText {
  private static final String NOT_NUMERIC = "The parameter cannot be converted to a numeric value";

  /** One more than allowed, so that too many digits are noticed. */
  private static final int DIGITS_KEPT_MAX = 39;

  /** Above this exponent, no number of digits can bring the number back into the range. */
  private static final long EXPONENT_BOUND = 1_000_000_000_000L;

  private final String text;
  private final StringBuilder significant = new StringBuilder(DIGITS_KEPT_MAX);
  private int position;
  private boolean negative;
  private boolean anyDigit;

  /** The number of zeros since the last other digit. */
  private long zerosPending;

  /** The number of significant digits that were dropped because there were too many. */
  private long dropped;

  /** The number of digits after the decimal point. */
  private long decimals;

  /** The exponent; 0 if there is none. */
  private long exponent;

  DecimalText(String text) {
    this.text = text;
  }

  /**
   * Reads the number as most operations do: the exponent has 64 bits, and even that of a zero is
   * checked.
   */
  DecimalNumber read() {
    if (!parse()) {
      throw new NumberRuleException(NOT_NUMERIC + ": " + text);
    }
    return significant.isEmpty() ? DecimalNumber.ofZero(exponent) : number();
  }

  /**
   * Reads the number as BatchWriteItem and PartiQL do, which is how {@link java.math.BigDecimal}
   * does it: exponent, scale and magnitude have 32 bits, and the magnitude may overflow.
   */
  DecimalNumber readAsBigDecimal() {
    boolean isNumber = parse();
    long scale = decimals - exponent;
    if (!isNumber || exponent != (int) exponent || scale != (int) scale) {
      throw new NumberRuleException(text.isEmpty() ? NOT_NUMERIC : NOT_NUMERIC + ": " + text);
    }
    if (significant.isEmpty()) {
      return DecimalNumber.of(0);
    }
    long digits = significant.length() + dropped + zerosPending;
    if (digits - scale > Integer.MAX_VALUE) {
      throw DecimalNumber.underflow();
    }
    return number();
  }

  private DecimalNumber number() {
    long bounded = Math.clamp(exponent, -EXPONENT_BOUND, EXPONENT_BOUND);
    return DecimalNumber.ofDigits(
        negative, significant.toString(), bounded - decimals + zerosPending + dropped);
  }

  /**
   * Splits the text into its parts. Returns false if it is not a number or its exponent exceeds 64
   * bits.
   */
  private boolean parse() {
    negative = passSign();
    readDigits();
    if (peek() == '.') {
      position++;
      long point = position;
      readDigits();
      decimals = position - point;
    }
    if (!anyDigit) {
      return false;
    }
    if (peek() == 'e' || peek() == 'E') {
      position++;
      return readExponent();
    }
    return position == text.length();
  }

  private char peek() {
    return position < text.length() ? text.charAt(position) : '\0';
  }

  private boolean passSign() {
    char sign = peek();
    if (sign == '-' || sign == '+') {
      position++;
    }
    return sign == '-';
  }

  private void readDigits() {
    while (peek() >= '0' && peek() <= '9') {
      addDigit(peek());
      position++;
      anyDigit = true;
    }
  }

  private void addDigit(char digit) {
    if (digit == '0') {
      if (!significant.isEmpty()) {
        zerosPending++;
      }
      return;
    }
    while (zerosPending > 0) {
      keep('0');
      zerosPending--;
    }
    keep(digit);
  }

  private void keep(char digit) {
    if (significant.length() < DIGITS_KEPT_MAX) {
      significant.append(digit);
    } else {
      dropped++;
    }
  }

  private boolean readExponent() {
    int start = position;
    passSign();
    for (int index = position; index < text.length(); index++) {
      if (text.charAt(index) < '0' || text.charAt(index) > '9') {
        return false;
      }
    }
    try {
      exponent = Long.parseLong(text, start, text.length(), 10);
      return true;
    } catch (NumberFormatException emptyOrLonger) {
      return false;
    }
  }
}
