package dev.partita.dax.cbor;

/** The major types and special bytes of CBOR. */
public final class Cbor {
  public static final int UNSIGNED = 0;
  public static final int NEGATIVE = 1;
  public static final int BYTES = 2;
  public static final int TEXT = 3;
  public static final int ARRAY = 4;
  public static final int MAP = 5;
  public static final int TAG = 6;
  public static final int SIMPLE = 7;

  public static final int FALSE = 0xf4;
  public static final int TRUE = 0xf5;
  public static final int NULL = 0xf6;
  static final int FLOAT16 = 0xf9;
  static final int FLOAT32 = 0xfa;
  static final int FLOAT64 = 0xfb;
  static final int BREAK = 0xff;

  /** The length of an array or map that ends with a break. */
  public static final int INDEFINITE = -1;

  private Cbor() {}

  /** The length of the head that begins with this byte. */
  static int headLength(int initial) {
    int info = initial & 31;
    if (info < 24 || isIndefinite(initial)) {
      return 1;
    }
    if (info > 27) {
      throw new CborException("unsupported initial byte " + initial);
    }
    return 1 + (1 << (info - 24));
  }

  static boolean isIndefinite(int initial) {
    return initial == 0x9f || initial == 0xbf;
  }

  /** The unsigned argument of a complete head. */
  static long argument(byte[] source, int position, int headLength) {
    if (headLength == 1) {
      return source[position] & 31;
    }
    long argument = 0;
    for (int i = 1; i < headLength; i++) {
      argument = (argument << 8) | (source[position + i] & 0xff);
    }
    return argument;
  }
}
