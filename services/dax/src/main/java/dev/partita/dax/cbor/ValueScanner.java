package dev.partita.dax.cbor;

/** Finds the end of a run of values in a stream. Resumes where the input ended the last time. */
public final class ValueScanner {
  /** Attribute values travel inside byte strings, so the stream itself is shallow. */
  private static final int DEPTH_MAX = 16;

  private final long[] remaining = new long[DEPTH_MAX + 1];
  private int depth;
  private int scanned;
  private int bytesMax;

  /** Starts a run of this many values, which may take {@code bytesMax} bytes together. */
  public void expect(int values, int bytesMax) {
    this.bytesMax = bytesMax;
    remaining[0] = values;
    depth = 0;
    scanned = 0;
  }

  /**
   * Continues the scan.
   *
   * @param start where the run begins in {@code source}
   * @return the length of the run, or -1 if more input is needed
   * @throws CborException if the run is malformed, too long or too deep
   */
  public int scan(byte[] source, int start, int end) {
    while (true) {
      while (remaining[depth] == 0) {
        if (depth == 0) {
          return scanned;
        }
        depth--;
      }
      if (start + scanned >= end || !step(source, start + scanned, end)) {
        return -1;
      }
    }
  }

  private boolean step(byte[] source, int position, int end) {
    int initial = source[position] & 0xff;
    if (initial == Cbor.BREAK && remaining[depth] == Cbor.INDEFINITE) {
      depth--;
      scanned++;
      return true;
    }
    int head = Cbor.headLength(initial);
    if (head > end - position) {
      return false;
    }
    int major = initial >> 5;
    boolean hasLength = major >= Cbor.BYTES && major <= Cbor.MAP && !Cbor.isIndefinite(initial);
    long length = hasLength ? Cbor.argument(source, position, head) : 0;
    if (length < 0 || length > bytesMax - scanned - head) {
      throw new CborException("the input exceeds " + bytesMax + " bytes");
    }
    int size = head + (major <= Cbor.TEXT ? (int) length : 0);
    if (size > end - position) {
      return false;
    }
    scanned += size;
    if (major != Cbor.TAG && remaining[depth] > 0) {
      remaining[depth]--;
    }
    if (major == Cbor.ARRAY || major == Cbor.MAP) {
      if (depth == DEPTH_MAX) {
        throw new CborException("values are nested too deeply");
      }
      remaining[++depth] = !hasLength ? Cbor.INDEFINITE : major == Cbor.MAP ? 2 * length : length;
    }
    return true;
  }
}
