package dev.partita.inspect.capture;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest requests of a node, by number. They are encoded in chunks that are reused: as objects,
 * each would survive a young collection and be promoted. Not thread-safe.
 */
final class RecentRequests {
  /** More than the largest request, whose texts are all limited. */
  private static final int CHUNK_BYTES = 32 << 10;

  private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
  private final InspectorPool.Share memory;

  /** The number of the first request since the start or the last clearing. */
  private long first;

  private long next;

  private record Chunk(long firstNumber, ByteBuffer bytes) {}

  /** Numbers begin at the time in microseconds, so that they also increase across a restart. */
  RecentRequests(InspectorPool.Share memory, long wallMillis) {
    this.memory = memory;
    this.first = wallMillis * 1_000;
    this.next = first;
  }

  /**
   * Consecutive requests.
   *
   * @param next the number after the last of them
   * @param dropped requests before them that were asked for, but are no longer kept
   */
  record Page(List<SeenRequest> requests, long next, long dropped, boolean hasMore) {}

  void add(SeenRequest request) {
    if (chunks.isEmpty() || chunks.getLast().bytes.remaining() < request.bytes()) {
      boolean grows = chunks.isEmpty() || memory.hasRoom(CHUNK_BYTES);
      memory.add(grows ? CHUNK_BYTES : 0);
      chunks.add(
          new Chunk(
              next, grows ? ByteBuffer.allocate(CHUNK_BYTES) : chunks.remove().bytes.clear()));
    }
    request.writeTo(chunks.getLast().bytes);
    next++;
  }

  private long oldest() {
    return chunks.isEmpty() ? next : chunks.getFirst().firstNumber;
  }

  /** The newest requests. */
  Page newest(int limit) {
    return from(Math.max(oldest(), next - limit), limit);
  }

  /** The requests from a number on. A number from before a clock was set back means the first. */
  Page from(long number, int limit) {
    long wanted = number > next ? first : Math.max(number, first);
    long start = Math.max(wanted, oldest());
    long end = Math.min(next, start + limit);
    List<SeenRequest> requests = new ArrayList<>();
    long chunkEnd = next;
    for (Chunk chunk : chunks.reversed()) {
      ByteBuffer bytes = chunk.bytes.duplicate().flip();
      int place = 0;
      for (long each = chunk.firstNumber;
          chunkEnd > start && each < Math.min(end, chunkEnd);
          each++) {
        SeenRequest request = SeenRequest.readFrom(bytes);
        if (each >= start) {
          requests.add(place++, request);
        }
      }
      chunkEnd = chunk.firstNumber;
    }
    return new Page(requests, end, start - wanted, end < next);
  }

  void clear() {
    chunks.clear();
    memory.clear();
    first = next;
  }
}
