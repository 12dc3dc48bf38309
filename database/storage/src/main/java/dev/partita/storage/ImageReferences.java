package dev.partita.storage;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/**
 * Replaces the repeated images in an encoded write set with references to their first copies.
 *
 * <p>An item, its change record and its index rows all end with the image and a checksum. So a hash
 * of each value's last bytes finds the copies, at any size and distance. They are often too far
 * apart for the window of LZ4. The bytes are compared, so other layouts only save less.
 */
final class ImageReferences {
  /** The format version of a write set with references. */
  static final byte VERSION = 2;

  private static final int CHECKSUM_BYTES = Integer.BYTES;
  private static final int HASHED_BYTES = 128;
  private static final int COMPARED_BYTES = 64;
  private static final int REFERENCE_BYTES = 3 * Integer.BYTES;

  private record Image(int start, int end) {}

  /** The {@code length} bytes at {@code position} repeat those at {@code source}. */
  private record Reference(int position, int source, int length) {}

  private final byte[] encoded;
  private final CRC32C hash = new CRC32C();
  private final Map<Long, Image> latest = new HashMap<>();
  private final List<Reference> references = new ArrayList<>();
  private int savedBytes;

  ImageReferences(byte[] encoded) {
    this.encoded = encoded;
  }

  /** Call this for the value of each put, in order. */
  void add(int offset, int length) {
    if (length < HASHED_BYTES + CHECKSUM_BYTES) {
      return;
    }
    Image image = new Image(offset, offset + length - CHECKSUM_BYTES);
    hash.reset();
    hash.update(encoded, image.end - HASHED_BYTES, HASHED_BYTES);
    Image earlier = latest.put(hash.getValue(), image);
    int shared = earlier == null ? 0 : commonSuffix(earlier, image);
    if (earlier != null && shared >= HASHED_BYTES) {
      references.add(new Reference(image.end - shared, earlier.end - shared, shared));
      savedBytes += shared - REFERENCE_BYTES;
    }
  }

  private int commonSuffix(Image first, Image second) {
    int most = Math.min(first.end - first.start, second.end - second.start);
    int length = 0;
    for (int step = COMPARED_BYTES; step > 0; step /= 2) {
      while (length + step <= most
          && isEqualBefore(first.end - length, second.end - length, step)) {
        length += step;
      }
    }
    return length;
  }

  private boolean isEqualBefore(int firstEnd, int secondEnd, int length) {
    return Arrays.equals(
        encoded, firstEnd - length, firstEnd, encoded, secondEnd - length, secondEnd);
  }

  /** The write set with references; the original if no image is repeated. */
  byte[] shortened() {
    if (references.isEmpty()) {
      return encoded;
    }
    byte[] shortened = new byte[encoded.length + Integer.BYTES - savedBytes];
    ByteBuffer target = littleEndian(shortened);
    target.put(encoded, 0, WriteSet.HEADER_BYTES).put(0, VERSION).putInt(references.size());
    for (Reference reference : references) {
      target.putInt(reference.position).putInt(reference.source).putInt(reference.length);
    }
    int position = WriteSet.HEADER_BYTES;
    for (Reference reference : references) {
      target.put(encoded, position, reference.position - position);
      position = reference.position + reference.length;
    }
    target.put(encoded, position, encoded.length - position);
    return shortened;
  }

  /**
   * The original of a write set with references. The caller verifies its checksum.
   *
   * @throws IllegalArgumentException if a reference is invalid
   */
  static byte[] expand(byte[] shortened) {
    ByteBuffer source = littleEndian(shortened).position(WriteSet.HEADER_BYTES);
    int count = source.remaining() < Integer.BYTES ? 0 : source.getInt();
    require(count > 0 && count <= source.remaining() / REFERENCE_BYTES);
    List<Reference> references = new ArrayList<>();
    long size = WriteSet.HEADER_BYTES + (source.remaining() - (long) count * REFERENCE_BYTES);
    long end = WriteSet.HEADER_BYTES;
    for (int index = 0; index < count; index++) {
      Reference next = new Reference(source.getInt(), source.getInt(), source.getInt());
      require(next.position >= end && next.length > 0 && next.source >= WriteSet.HEADER_BYTES);
      require((long) next.source + next.length <= next.position);
      references.add(next);
      size += next.length;
      end = (long) next.position + next.length;
    }
    require(end <= size && size <= WriteSet.BYTES_MAX);

    byte[] original = new byte[(int) size];
    System.arraycopy(shortened, 0, original, 0, WriteSet.HEADER_BYTES);
    original[0] = WriteSet.FORMAT_VERSION;
    int position = WriteSet.HEADER_BYTES;
    for (Reference reference : references) {
      source.get(original, position, reference.position - position);
      System.arraycopy(original, reference.source, original, reference.position, reference.length);
      position = reference.position + reference.length;
    }
    source.get(original, position, source.remaining());
    return original;
  }

  private static ByteBuffer littleEndian(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  private static void require(boolean holds) {
    if (!holds) {
      throw new IllegalArgumentException("write set has an invalid reference");
    }
  }
}
