package dev.partita.vector.lucene;

import dev.partita.model.api.DistanceFunction;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A vector with one byte for each dimension, prepared for comparisons with other codes.
 *
 * <p>A component is about {@code mean + step * (byte - average byte)}. The stored form has the
 * bytes, zeros up to a multiple of four, and then mean, step and squared length as doubles and the
 * sum of the bytes as an int, all little-endian. Not thread-safe.
 */
final class Code {
  /** The greatest byte. Two products of such bytes add up to less than 2^16. */
  private static final int LEVEL_MAX = 181;

  private static final int STEP = Double.BYTES;
  private static final int SQUARED_LENGTH = 2 * Double.BYTES;
  private static final int SUM = 3 * Double.BYTES;
  private static final int TRAILER_BYTES = SUM + Integer.BYTES;
  private static final int EVEN_BYTES = 0x00FF_00FF;

  /** Lucene uses the extreme floats as markers. */
  private static final double SIMILARITY_MAX = 1e38;

  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final VarHandle DOUBLE =
      MethodHandles.byteArrayViewVarHandle(double[].class, ByteOrder.LITTLE_ENDIAN);

  private static final ValueLayout.OfInt MAPPED_INT =
      ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfDouble MAPPED_DOUBLE =
      ValueLayout.JAVA_DOUBLE_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

  private final boolean isDotProduct;
  private final int length;

  /** Bytes 0 and 2 of each four, and bytes 1 and 3, with their halves exchanged. */
  private final int[] even;

  private final int[] odd;
  private double mean;
  private double step;
  private double squaredLength;
  private double average;

  /** For codes of {@code bytes} bytes; {@link #load} must follow. */
  Code(int bytes, boolean isDotProduct) {
    this.isDotProduct = isDotProduct;
    this.length = bytes - TRAILER_BYTES;
    this.even = new int[length / Integer.BYTES];
    this.odd = new int[length / Integer.BYTES];
  }

  /** The size of the stored form. */
  static int bytes(int dimensions) {
    return Math.ceilDiv(dimensions, Integer.BYTES) * Integer.BYTES + TRAILER_BYTES;
  }

  /** The stored form. For cosines it is that of the unit vector. */
  static byte[] encode(float[] vector, DistanceFunction distance) {
    byte[] code = new byte[bytes(vector.length)];
    int length = code.length - TRAILER_BYTES;
    // Padding counts as components of 0, which change no distance.
    float[] padded = length == vector.length ? vector : Arrays.copyOf(vector, length);
    float low = padded[0];
    float high = padded[0];
    for (float component : padded) {
      low = Math.min(low, component);
      high = Math.max(high, component);
    }
    double step = ((double) high - low) / LEVEL_MAX;
    double perStep = step == 0 ? 0 : 1 / step;
    int sum = 0;
    int squares = 0;
    for (int i = 0; i < length; i++) {
      int level = (int) (((double) padded[i] - low) * perStep + 0.5);
      code[i] = (byte) level;
      sum += level;
      squares += level * level;
    }
    double average = (double) sum / length;
    double mean = low + step * average;
    double squaredLength = length * mean * mean + step * step * (squares - sum * average);
    double scale = 1;
    if (distance == DistanceFunction.COSINE) {
      // A zero vector gets the length 1, and so is orthogonal to all others.
      scale = squaredLength == 0 ? 0 : 1 / Math.sqrt(squaredLength);
      squaredLength = 1;
    }
    DOUBLE.set(code, length, mean * scale);
    DOUBLE.set(code, length + STEP, step * scale);
    DOUBLE.set(code, length + SQUARED_LENGTH, squaredLength);
    INT.set(code, length + SUM, sum);
    return code;
  }

  /** Makes this the vector of a stored form. */
  void load(byte[] code) {
    for (int i = 0; i < even.length; i++) {
      int exchanged = Integer.rotateLeft((int) INT.get(code, i * Integer.BYTES), Short.SIZE);
      even[i] = exchanged & EVEN_BYTES;
      odd[i] = (exchanged >>> Byte.SIZE) & EVEN_BYTES;
    }
    mean = (double) DOUBLE.get(code, length);
    step = (double) DOUBLE.get(code, length + STEP);
    squaredLength = (double) DOUBLE.get(code, length + SQUARED_LENGTH);
    average = (double) (int) INT.get(code, length + SUM) / length;
  }

  /** An estimate of {@link dev.partita.vector.row.Scores#similarity}. */
  float similarity(byte[] other) {
    return similarity(
        levelProduct(other, even, odd),
        (double) DOUBLE.get(other, length),
        (double) DOUBLE.get(other, length + STEP),
        (double) DOUBLE.get(other, length + SQUARED_LENGTH),
        (int) INT.get(other, length + SUM));
  }

  /** The same for the code at {@code offset} of a mapped file, which is not copied. */
  float similarity(MemorySegment file, long offset) {
    long trailer = offset + length;
    return similarity(
        levelProduct(file, offset, even, odd),
        file.get(MAPPED_DOUBLE, trailer),
        file.get(MAPPED_DOUBLE, trailer + STEP),
        file.get(MAPPED_DOUBLE, trailer + SQUARED_LENGTH),
        file.get(MAPPED_INT, trailer + SUM));
  }

  private float similarity(
      int levelProduct, double otherMean, double otherStep, double otherSquares, int otherSum) {
    double centered = levelProduct - average * otherSum;
    double dot = length * mean * otherMean + step * otherStep * centered;
    if (isDotProduct) {
      return (float) Math.copySign(root(Math.abs(dot)), dot);
    }
    return (float) -root(Math.max(0, squaredLength + otherSquares - 2 * dot));
  }

  private static double root(double square) {
    return Math.min(SIMILARITY_MAX, Math.sqrt(square));
  }

  /**
   * The inner product of the bytes. The upper half of {@code (a + 2^16 b) * (d + 2^16 c)} is {@code
   * a c + b d}. The JIT compiles this loop to SIMD instructions only while it is this small.
   */
  private static int levelProduct(byte[] code, int[] even, int[] odd) {
    int sum = 0;
    for (int i = 0; i < even.length; i++) {
      sum += product((int) INT.get(code, i * Integer.BYTES), even[i], odd[i]);
    }
    return sum;
  }

  private static int levelProduct(MemorySegment file, long offset, int[] even, int[] odd) {
    int sum = 0;
    for (int i = 0; i < even.length; i++) {
      sum += product(file.get(MAPPED_INT, offset + (long) i * Integer.BYTES), even[i], odd[i]);
    }
    return sum;
  }

  private static int product(int four, int even, int odd) {
    return (((four & EVEN_BYTES) * even) >>> Short.SIZE)
        + ((((four >>> Byte.SIZE) & EVEN_BYTES) * odd) >>> Short.SIZE);
  }
}
