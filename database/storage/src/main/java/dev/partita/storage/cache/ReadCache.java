package dev.partita.storage.cache;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cached results of all stores of a node. The oldest are evicted first. Thread-safe. */
public final class ReadCache implements AutoCloseable {
  private static final Hasher64 HASHER = Hashing.xxh3_64();
  private static final int RINGS_MAX = 16;
  private static final long RING_BYTES_MIN = 16L << 20;

  /** A record consists of its store, the length of its key, its key and its result. */
  private static final int KEY_OFFSET = Long.BYTES + Integer.BYTES;

  private static final int MISSES_KEPT = 1 << 15;

  /** Fingerprints of recent misses. Races are harmless: they only admit or skip a result. */
  private final int[] misses = new int[MISSES_KEPT];

  private final List<Ring> rings;
  private final AtomicLong stores = new AtomicLong();

  public ReadCache(long bytesMax) {
    int count = Math.clamp(bytesMax / RING_BYTES_MIN, 1, RINGS_MAX);
    rings = Stream.generate(() -> new Ring(bytesMax / count)).limit(count).toList();
  }

  /** The cache of a store that has just been opened. */
  public StoreCache forStore() {
    return new StoreCache(this, stores.incrementAndGet());
  }

  @Nullable ByteBuffer get(long store, byte[] key, long versionMin) {
    long hash = hash(store, key);
    byte[] content = ring(hash).get(hash, versionMin);
    if (content == null) {
      return null;
    }
    ByteBuffer in = ByteBuffer.wrap(content);
    int keyEnd = KEY_OFFSET + key.length;
    boolean matches =
        in.getLong() == store
            && in.getInt() == key.length
            && Arrays.equals(content, KEY_OFFSET, keyEnd, key, 0, key.length);
    return matches ? in.position(keyEnd) : null;
  }

  /** Notes a miss, and returns whether the same one occurred recently. */
  boolean isRepeatedMiss(long store, byte[] key, long versionMin) {
    long hash = hash(store, key);
    int slot = Math.floorMod(hash, MISSES_KEPT);
    int fingerprint = Long.hashCode(hash + versionMin);
    boolean isRepeated = misses[slot] == fingerprint;
    misses[slot] = fingerprint;
    return isRepeated;
  }

  void put(long store, byte[] key, long version, ByteBuffer result) {
    long hash = hash(store, key);
    ByteBuffer content = ByteBuffer.allocate(KEY_OFFSET + key.length + result.remaining());
    content.putLong(store).putInt(key.length).put(key).put(result);
    ring(hash).put(hash, version, content.array());
  }

  private static long hash(long store, byte[] key) {
    return HASHER.hashBytesToLong(key) + store;
  }

  /** Uses the high bits, so that the choice is independent of the slot within the ring. */
  private Ring ring(long hash) {
    return rings.get((int) Math.unsignedMultiplyHigh(hash, rings.size()));
  }

  public long usedBytes() {
    return rings.stream().mapToLong(Ring::usedBytes).sum();
  }

  @Override
  public void close() {
    rings.forEach(Ring::close);
  }
}
