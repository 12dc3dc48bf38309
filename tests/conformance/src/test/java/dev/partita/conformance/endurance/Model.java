package dev.partita.conformance.endurance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.Record;
import software.amazon.awssdk.services.dynamodb.model.StreamRecord;

/**
 * What the table and its stream must contain. An item follows from the seed, its key and its
 * version, so no history is kept. Every fifth version is the item's absence: a client deletes even
 * keys, and time to live deletes odd ones.
 *
 * <p>Each key has one writer, and one thread follows the stream.
 */
final class Model {
  static final int KEYS = 20_480;
  static final int KEYS_PER_COLLECTION = 8;
  static final int CYCLE = 5;
  static final int PAYLOAD_BYTES = 1_000;

  /** A group counts as ahead only beyond 2 s, and nodes may differ by 500 ms. */
  static final Duration CLOCK_TOLERANCE = Duration.ofMillis(2_500);

  static final Duration LIFETIME = Duration.ofSeconds(8);

  /** The year 2100. Items that expire then still have a mark, which each write moves. */
  private static final long DISTANT_SECONDS = 4_102_444_800L;

  private static final int INDEX_KEYS = 2_000;

  private final long seed;

  /** The last version that was sent, or that time to live has produced. */
  private final AtomicIntegerArray versions = new AtomicIntegerArray(KEYS);

  /** Of the last expiring version. The next is written only after the stream has its deletion. */
  private final AtomicLongArray expirySeconds = new AtomicLongArray(KEYS);

  private final int[] streamedVersions = new int[KEYS];
  private final AtomicLong writes = new AtomicLong();
  private final AtomicLong streamedWrites = new AtomicLong();
  private final AtomicLong expirations = new AtomicLong();

  Model(long seed) {
    this.seed = seed;
  }

  /** The items of a range of keys at one moment. */
  record Snapshot(Map<Integer, Map<String, AttributeValue>> items) {
    /** Asserts that the rows are these items, except for those that had expired by {@code time}. */
    void check(String source, Iterable<Map<String, AttributeValue>> rows, Instant time) {
      Map<Integer, Map<String, AttributeValue>> unseen = new HashMap<>(items);
      for (Map<String, AttributeValue> row : rows) {
        assertEquals(unseen.remove(keyOf(row)), row, source + " has a wrong or repeated item");
      }
      for (Map<String, AttributeValue> item : unseen.values()) {
        assertTrue(hasExpired(item, time), () -> source + " lacks at " + time + ": " + item);
      }
    }
  }

  private static long number(Map<String, AttributeValue> item, String name) {
    return Long.parseLong(item.get(name).n());
  }

  private static AttributeValue number(long value) {
    return AttributeValue.fromN(Long.toString(value));
  }

  private static int keyOf(Map<String, AttributeValue> item) {
    return Math.toIntExact(number(item, "s"));
  }

  private static boolean hasExpired(Map<String, AttributeValue> item, Instant time) {
    return number(item, "t") <= time.plus(CLOCK_TOLERANCE).getEpochSecond();
  }

  private static boolean expires(int key, int version) {
    return key % 2 == 1 && version % CYCLE == CYCLE - 1;
  }

  static Map<String, AttributeValue> primaryKey(int key) {
    return Map.of("p", AttributeValue.fromS("p" + key / KEYS_PER_COLLECTION), "s", number(key));
  }

  static AttributeValue indexKey(SplittableRandom random) {
    return AttributeValue.fromS("g" + random.nextInt(INDEX_KEYS));
  }

  /** Empty if this version is the item's absence. */
  Map<String, AttributeValue> item(int key, int version) {
    if (version % CYCLE == 0) {
      return Map.of();
    }
    SplittableRandom random = new SplittableRandom(seed ^ ((long) key << Integer.SIZE | version));
    byte[] payload = new byte[PAYLOAD_BYTES];
    random.nextBytes(payload);
    Map<String, AttributeValue> item = new HashMap<>(primaryKey(key));
    item.put("v", number(version));
    item.put("g", indexKey(random));
    item.put("l", number(random.nextInt()));
    item.put("d", AttributeValue.fromB(SdkBytes.fromByteArrayUnsafe(payload)));
    item.put(
        "t", number(expires(key, version) ? expirySeconds.get(key) : DISTANT_SECONDS + version));
    return item;
  }

  /** The keys from {@code first} on. No write of them may be in flight. */
  Snapshot snapshot(int first, int count) {
    Map<Integer, Map<String, AttributeValue>> items = new HashMap<>();
    IntStream.range(first, first + count)
        .forEach(key -> items.put(key, item(key, versions.get(key))));
    items.values().removeIf(Map::isEmpty);
    return new Snapshot(items);
  }

  /** Whether the stream has yet to report that time to live deleted this key. */
  boolean awaitsExpiry(int key) {
    return expires(key, versions.get(key));
  }

  /** Asserts that the stream has reported the deletion of all items that expired before a time. */
  void checkExpiredBefore(Instant time) {
    for (int key = 0; key < KEYS; key++) {
      assertTrue(
          !awaitsExpiry(key) || expirySeconds.get(key) >= time.getEpochSecond(),
          "key " + key + " has expired, but is not deleted");
    }
  }

  /** Returns the next version of a key that awaits no expiry. The caller must write it. */
  int beginWrite(int key, Instant now) {
    if (expires(key, versions.get(key) + 1)) {
      expirySeconds.set(key, now.plus(LIFETIME).getEpochSecond());
    }
    writes.incrementAndGet();
    return versions.incrementAndGet(key);
  }

  /** Asserts that a row, which may be stale, is a version that was written. */
  void checkWasWritten(Map<String, AttributeValue> row) {
    int key = keyOf(row);
    int version = Math.toIntExact(number(row, "v"));
    assertTrue(version <= versions.get(key), () -> "never written: " + row);
    Map<String, AttributeValue> expected = new HashMap<>(item(key, version));
    if (expires(key, version)) {
      // Only the last expiry time is known.
      expected.put("t", row.get("t"));
    }
    assertEquals(expected, row, "a row of the global index");
  }

  /** Asserts that a record is the next change of its key. */
  void follow(Record record) {
    StreamRecord change = record.dynamodb();
    int key = keyOf(change.keys());
    int last = streamedVersions[key];
    String place = "record " + change.sequenceNumber() + " after version " + last + " of " + key;
    Map<String, AttributeValue> before = item(key, last);
    assertEquals(before, change.oldImage(), "the old image of " + place);
    assertEquals(item(key, last + 1), change.newImage(), "the new image of " + place);
    assertEquals(expires(key, last), record.userIdentity() != null, "the identity of " + place);
    streamedVersions[key]++;
    if (expires(key, last)) {
      assertTrue(
          hasExpired(before, change.approximateCreationDateTime()), "an early expiry in " + place);
      expirations.incrementAndGet();
      versions.incrementAndGet(key);
    } else {
      assertTrue(last < versions.get(key), "no write matches " + place);
      streamedWrites.incrementAndGet();
    }
  }

  long writes() {
    return writes.get();
  }

  long expirations() {
    return expirations.get();
  }

  long unstreamedWrites() {
    return writes.get() - streamedWrites.get();
  }

  /** Whether the stream has reported every write and every expiry. */
  boolean isSettled() {
    return unstreamedWrites() == 0 && IntStream.range(0, KEYS).noneMatch(this::awaitsExpiry);
  }
}
