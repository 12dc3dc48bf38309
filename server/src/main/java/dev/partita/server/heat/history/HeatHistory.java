package dev.partita.server.heat.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The loads of the last 15 minutes, second by second. Beyond its memory limit it adds up the oldest
 * seconds into minutes, and drops the oldest minutes only if that is not enough. Not thread-safe.
 */
final class HeatHistory {
  private static final int MINUTE = 60;
  private static final int FRAME_BYTES = 96;

  private final long bytesMax;

  /** Oldest first, without overlaps. */
  private final List<Frame> frames = new ArrayList<>();

  private long bytes;

  /** The loads from {@code start} up to {@code end}, in seconds since 1970. */
  private record Frame(long start, long end, List<PartitionLoad> loads, long bytes) {
    static Frame of(long start, long end, Collection<PartitionLoad> loads) {
      long bytes = FRAME_BYTES + loads.stream().mapToLong(PartitionLoad::bytes).sum();
      return new Frame(start, end, List.copyOf(loads), bytes);
    }

    Frame plus(Frame next) {
      Map<Long, PartitionLoad> sums = new HashMap<>();
      loads.forEach(load -> sums.put(load.partition(), load));
      next.loads.forEach(load -> sums.merge(load.partition(), load, PartitionLoad::plus));
      return of(start, next.end, sums.values());
    }
  }

  HeatHistory(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Adds the loads, which may be none, from {@code start} up to the present {@code end}. */
  void add(long start, long end, List<PartitionLoad> loads) {
    while (!frames.isEmpty() && frames.getLast().end > start) {
      bytes -= frames.removeLast().bytes; // The clock was set back.
    }
    while (!frames.isEmpty() && frames.getFirst().end <= end - HeatWindow.SECONDS_MAX) {
      bytes -= frames.removeFirst().bytes;
    }
    if (!loads.isEmpty()) {
      frames.add(Frame.of(start, end, loads));
      bytes += frames.getLast().bytes;
    }
    while (bytes > bytesMax) {
      shrink();
    }
  }

  private void shrink() {
    for (int i = 0; i + 1 < frames.size(); i++) {
      Frame frame = frames.get(i);
      if (frame.start / MINUTE == frames.get(i + 1).start / MINUTE) {
        Frame next = frames.remove(i + 1);
        Frame sum = frame.plus(next);
        frames.set(i, sum);
        bytes += sum.bytes - frame.bytes - next.bytes;
        return;
      }
    }
    bytes -= frames.removeFirst().bytes;
  }

  long bytes() {
    return bytes;
  }

  /** The loads of some tables and indexes. A frame is spread evenly over the periods it covers. */
  WindowLoads read(HeatWindow window, Set<Integer> resources) {
    WindowLoads found = new WindowLoads();
    for (Frame frame : frames) {
      long end = Math.min(frame.end, window.end());
      long from = Math.max(frame.start, window.start());
      while (from < end) {
        long period = from - (from - window.start()) % window.step();
        long to = Math.min(end, period + window.step());
        double share = (double) (to - from) / (frame.end - frame.start);
        for (PartitionLoad load : frame.loads) {
          if (resources.contains(load.resource())) {
            found.add(period, share < 1 ? load.times(share) : load);
          }
        }
        from = to;
      }
    }
    return found;
  }
}
