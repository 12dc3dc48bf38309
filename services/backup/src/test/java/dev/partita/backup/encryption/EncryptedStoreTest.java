package dev.partita.backup.encryption;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.store.MemoryStore;
import dev.partita.backup.store.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EncryptedStoreTest {
  private static final int SEGMENT = Envelope.SEGMENT_BYTES;
  private static final int ALL = Integer.MAX_VALUE;

  private final Random random = new Random(Long.getLong("partita.seed", 1));
  private final MemoryStore bucket = new MemoryStore();
  private final Keys keys = new OneKey(Secret.generate());
  private final ObjectStore store = new EncryptedStore(bucket, keys, true);

  private record OneKey(Secret forWriting) implements Keys {
    @Override
    public String writer() {
      return "0123456789abcdef";
    }

    @Override
    public Secret forReading(String id, String name) {
      assertEquals(forWriting.id(), id);
      return forWriting;
    }
  }

  private byte[] put(String key, int length) throws IOException {
    byte[] content = new byte[length + 3];
    random.nextBytes(content);
    store.put(key, content, length);
    return Arrays.copyOf(content, length);
  }

  private void assertCorrupt(String key, byte[] stored) {
    bucket.objects.put(key, stored);
    String message =
        assertThrows(PermanentFailure.class, () -> store.read(key, 0, ALL)).getMessage();
    assertTrue(message.startsWith("archive file " + key), message);
  }

  private int nearBoundary() {
    return Math.max(0, random.nextInt(5) * SEGMENT + random.nextInt(-2, 3));
  }

  @Test
  void everyRangeIsReadBack() throws IOException {
    for (int round = 0; round < 500; round++) {
      byte[] content = put("a", nearBoundary());
      int offset = nearBoundary();
      int length = random.nextBoolean() ? nearBoundary() : random.nextInt(3 * SEGMENT);
      assertArrayEquals(
          Arrays.copyOfRange(
              content, Math.min(offset, content.length), Math.min(offset + length, content.length)),
          store.read("a", offset, length));
      try (InputStream stream = store.open(store.list("a", null).getFirst())) {
        assertArrayEquals(content, stream.readAllBytes());
      }
    }
  }

  @Test
  void consecutiveRangesTakeOneRequestEach() throws IOException {
    put("a", 30_000);
    store.read("a", 0, 10_000);
    store.read("a", 10_000, ALL);
    assertEquals(List.of("PUT a", "GET a", "GET a"), List.copyOf(bucket.requests));
  }

  @Test
  void everyChangedByteAndEveryOtherLengthIsDetected() throws IOException {
    put("a", SEGMENT);
    byte[] stored = bucket.objects.get("a");
    for (int at = 0; at < stored.length; at++) {
      byte[] changed = stored.clone();
      changed[at] ^= (byte) (1 << random.nextInt(8));
      assertCorrupt("a", changed);
      assertCorrupt("a", Arrays.copyOf(stored, at));
    }
    assertCorrupt("a", Arrays.copyOf(stored, stored.length + 1));
  }

  @Test
  void aSegmentIsValidOnlyAtItsPlaceInItsUpload() throws IOException {
    byte[] content = put("a", 2 * SEGMENT);
    byte[] first = bucket.objects.get("a");
    assertCorrupt("b", first);
    int second = (int) Envelope.position(SEGMENT);
    int size = SEGMENT + Envelope.TAG_BYTES;
    byte[] moved = first.clone();
    System.arraycopy(first, second, moved, Envelope.HEADER_BYTES, size);
    assertCorrupt("a", moved);
    store.put("a", content, content.length);
    byte[] mixed = bucket.objects.get("a");
    System.arraycopy(first, second, mixed, second, size);
    assertCorrupt("a", mixed);
  }

  @Test
  void plainObjectsAreReadUnlessRejected() throws IOException {
    bucket.objects.put("a", new byte[] {1, 2, 3});
    ObjectStore tolerant = new EncryptedStore(bucket, keys, false);
    assertArrayEquals(new byte[] {2, 3}, tolerant.read("a", 1, 9));
    assertArrayEquals(new byte[] {1}, tolerant.read("a", 0, 1));
    assertThrows(PermanentFailure.class, () -> store.read("a", 1, 9));
  }

  /** The object was computed from the description of the format, with OpenSSL's AES and HMAC. */
  @Test
  void theDocumentedFormatIsRead() throws IOException {
    bucket.objects.put(
        "a",
        Base64.getDecoder()
            .decode(
                "iVBSVEVOQwEEU7S/sru5RQcHBwcHBwcHBwcHBwcHBwcHBwcHBwcH"
                    + "BwcHBwcHBwcHAAAABSDG7iAGe4nulUtTP2Fyd16brNUIMqI9q6E="));
    ObjectStore zeros = new EncryptedStore(bucket, new OneKey(new Secret(new byte[32])), true);
    assertEquals("hello", new String(zeros.read("a", 0, ALL), StandardCharsets.UTF_8));
  }
}
