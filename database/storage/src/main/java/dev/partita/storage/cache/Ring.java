package dev.partita.storage.cache;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_LONG_UNALIGNED;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A circular log of records in native memory, with a direct-mapped index. A new record overwrites
 * the oldest ones, and the index entry of any record that shares its slot. Thread-safe.
 */
final class Ring implements AutoCloseable {
  /** Memory is allocated in chunks, when it is first used. No record spans two. */
  static final int CHUNK_BYTES = 256 << 10;

  private static final int SLOTS_PER_CHUNK = 1 << 10;

  /** A record's hash, version and length precede it. */
  private static final int VERSION_OFFSET = Long.BYTES;

  private static final int LENGTH_OFFSET = VERSION_OFFSET + Long.BYTES;
  private static final int HEADER_BYTES = LENGTH_OFFSET + Integer.BYTES;

  private final int chunkCount;
  private final long capacity;
  private final long slotCount;
  private final List<MemorySegment> chunks = new ArrayList<>();
  private @Nullable Arena arena;

  /** The positions of records. */
  private MemorySegment slots = MemorySegment.NULL;

  /** The position after the last record. It starts a lap ahead, so a slot with 0 is outdated. */
  private long end;

  private boolean closed;

  Ring(long bytesMax) {
    chunkCount = Math.toIntExact(bytesMax / (CHUNK_BYTES + SLOTS_PER_CHUNK * Long.BYTES));
    capacity = (long) chunkCount * CHUNK_BYTES;
    slotCount = (long) chunkCount * SLOTS_PER_CHUNK;
    end = capacity;
  }

  /** A copy of the last record with this hash; null if it is gone or its version is too low. */
  synchronized byte @Nullable [] get(long hash, long versionMin) {
    if (chunks.isEmpty()) {
      return null;
    }
    long position = slots.getAtIndex(JAVA_LONG, Math.floorMod(hash, slotCount));
    if (position < end - capacity) {
      return null;
    }
    MemorySegment chunk = chunks.get(chunkIndex(position));
    long offset = position % CHUNK_BYTES;
    if (chunk.get(JAVA_LONG_UNALIGNED, offset) != hash
        || chunk.get(JAVA_LONG_UNALIGNED, offset + VERSION_OFFSET) < versionMin) {
      return null;
    }
    byte[] content = new byte[chunk.get(JAVA_INT_UNALIGNED, offset + LENGTH_OFFSET)];
    MemorySegment.copy(chunk, JAVA_BYTE, offset + HEADER_BYTES, content, 0, content.length);
    return content;
  }

  /** Appends a record, unless it is larger than a chunk or the ring is closed. */
  synchronized void put(long hash, long version, byte[] content) {
    int length = HEADER_BYTES + content.length;
    if (closed || chunkCount == 0 || length > CHUNK_BYTES) {
      return;
    }
    long free = CHUNK_BYTES - end % CHUNK_BYTES;
    long position = length <= free ? end : end + free;
    if (chunkIndex(position) == chunks.size()) {
      allocateChunk();
    }
    end = position + length;
    MemorySegment chunk = chunks.get(chunkIndex(position));
    long offset = position % CHUNK_BYTES;
    chunk.set(JAVA_LONG_UNALIGNED, offset, hash);
    chunk.set(JAVA_LONG_UNALIGNED, offset + VERSION_OFFSET, version);
    chunk.set(JAVA_INT_UNALIGNED, offset + LENGTH_OFFSET, content.length);
    MemorySegment.copy(content, 0, chunk, JAVA_BYTE, offset + HEADER_BYTES, content.length);
    slots.setAtIndex(JAVA_LONG, Math.floorMod(hash, slotCount), position);
  }

  private int chunkIndex(long position) {
    return (int) (position / CHUNK_BYTES % chunkCount);
  }

  private void allocateChunk() {
    if (arena == null) {
      arena = Arena.ofShared();
    }
    if (slots.byteSize() == 0) {
      slots = arena.allocate(JAVA_LONG, slotCount);
    }
    chunks.add(arena.allocate(CHUNK_BYTES));
  }

  synchronized long usedBytes() {
    return slots.byteSize() + (long) chunks.size() * CHUNK_BYTES;
  }

  @Override
  public synchronized void close() {
    closed = true;
    chunks.clear();
    if (arena != null) {
      arena.close();
      arena = null;
    }
  }
}
