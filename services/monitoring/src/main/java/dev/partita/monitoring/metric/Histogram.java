package dev.partita.monitoring.metric;

import dev.partita.base.Bytes;
import dev.partita.base.Invariant;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/**
 * Counts of values in logarithmic buckets, 16 for each power of two from 2^-8 to 2^16. Smaller and
 * larger values are in the first and last bucket. The middle of a bucket is within 3.2 % of every
 * value in it, and merging loses nothing. The buckets are stored and never change.
 *
 * <p>Queries hold weeks of these, so they stay encoded in memory.
 *
 * @param encoded for each occupied bucket, varints of its distance from the previous one and of its
 *     count
 */
public record Histogram(Bytes encoded) {
  /** The number of buckets. */
  public static final int BUCKETS = 24 * 16;

  /** Leaves the exponent of a double and the first four bits of its fraction. */
  private static final int SHIFT = 48;

  private static final long FIRST = Double.doubleToRawLongBits(0x1p-8) >> SHIFT;

  static int bucketOf(double value) {
    return Math.clamp((Double.doubleToRawLongBits(value) >> SHIFT) - FIRST, 0, BUCKETS - 1);
  }

  /** The value that represents a bucket. */
  public static double middleOf(int bucket) {
    return Double.longBitsToDouble(((FIRST + bucket) << SHIFT) | (1L << (SHIFT - 1)));
  }

  static Histogram of(long[] counts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    int previous = 0;
    for (int bucket = 0; bucket < BUCKETS; bucket++) {
      if (counts[bucket] > 0) {
        writeVarint(out, bucket - previous);
        writeVarint(out, counts[bucket]);
        previous = bucket;
      }
    }
    return new Histogram(Bytes.wrap(out.toByteArray()));
  }

  /** The count of each bucket. */
  public long[] counts() {
    long[] counts = new long[BUCKETS];
    addTo(counts);
    return counts;
  }

  Histogram plus(Histogram other) {
    long[] counts = counts();
    other.addTo(counts);
    return of(counts);
  }

  private void addTo(long[] counts) {
    ByteBuffer in = ByteBuffer.wrap(encoded.array());
    long bucket = 0;
    while (in.hasRemaining()) {
      bucket += readVarint(in);
      Invariant.check(bucket >= 0 && bucket < BUCKETS, "stored histogram has an unknown bucket");
      counts[(int) bucket] += readVarint(in);
    }
  }

  private static void writeVarint(ByteArrayOutputStream out, long value) {
    long rest = value;
    for (; rest > 0x7F; rest >>>= 7) {
      out.write((int) (rest & 0x7F) | 0x80);
    }
    out.write((int) rest);
  }

  private static long readVarint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      Invariant.check(in.hasRemaining() && shift < 63, "stored histogram has a damaged number");
      byte part = in.get();
      value |= (long) (part & 0x7F) << shift;
      if (part >= 0) {
        return value;
      }
    }
  }
}
