package dev.partita.inspect.capture;

import java.util.ArrayDeque;
import java.util.List;

/** The latest requests of a node, by number. Not thread-safe. */
final class RecentRequests {
  private final ArrayDeque<SeenRequest> kept = new ArrayDeque<>();
  private final InspectorPool.Share memory;

  /** The number of the first request since the start or the last clearing. */
  private long first;

  private long next;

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
    int bytes = request.bytes();
    long freed = 0;
    while (!kept.isEmpty() && !memory.hasRoom(bytes - freed)) {
      freed += kept.remove().bytes();
    }
    memory.add(bytes - freed);
    kept.add(request);
    next++;
  }

  /** The newest requests. */
  Page newest(int limit) {
    return from(next - Math.min(limit, kept.size()), limit);
  }

  /** The requests from a number on. A number from before a clock was set back means the first. */
  Page from(long number, int limit) {
    long wanted = number > next ? first : Math.max(number, first);
    long oldest = next - kept.size();
    long start = Math.max(wanted, oldest);
    List<SeenRequest> requests = kept.stream().skip(start - oldest).limit(limit).toList();
    long end = start + requests.size();
    return new Page(requests, end, start - wanted, end < next);
  }

  void clear() {
    kept.clear();
    memory.clear();
    first = next;
  }
}
