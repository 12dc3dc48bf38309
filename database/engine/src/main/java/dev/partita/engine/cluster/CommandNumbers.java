package dev.partita.engine.cluster;

import dev.partita.base.NodeId;
import dev.partita.base.RandomSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Numbers the commands that this node sends, and finds those that arrive a second time. So a
 * command is carried out once, whatever a network does.
 */
final class CommandNumbers {
  /**
   * Commands that are overtaken by so many others count as repeated: they are lost. A large node
   * sends this many in about a second, while one of its connections may stall.
   */
  static final int WINDOW = 1 << 19;

  /** A node that starts again begins a new series; late commands may be of an older one. */
  private static final int SERIES_MAX = 4;

  private final long series;
  private final AtomicLong last = new AtomicLong();
  private final Map<NodeId, Received> received = new ConcurrentHashMap<>();

  /** Numbers of a new series. */
  CommandNumbers(RandomSource random) {
    this.series = random.nextLong();
  }

  /** Gives a message the next number. */
  void write(MessageWriter out) {
    out.random(series).number(last.incrementAndGet());
  }

  /** Reads a number; false if it was read before. */
  boolean isNew(NodeId from, MessageReader in) {
    long ofSeries = in.random();
    return received.computeIfAbsent(from, _ -> new Received()).isNew(ofSeries, in.number());
  }

  /** What one node has sent. */
  private static final class Received {
    private final Map<Long, Window> windows =
        new LinkedHashMap<>() {
          private static final long serialVersionUID = 1L;

          @Override
          protected boolean removeEldestEntry(Map.Entry<Long, Window> eldest) {
            return size() > SERIES_MAX;
          }
        };

    synchronized boolean isNew(long series, long number) {
      return windows.computeIfAbsent(series, _ -> new Window()).isNew(number);
    }
  }

  /** The latest numbers of a series, a bit for each. */
  private static final class Window {
    private final long[] seen = new long[WINDOW / Long.SIZE];
    private long highest;

    boolean isNew(long number) {
      if (number <= highest - WINDOW || number < 1) {
        return false;
      }
      if (number - highest >= WINDOW) {
        java.util.Arrays.fill(seen, 0);
        highest = number;
      }
      while (highest < number) {
        highest++;
        seen[word(highest)] &= ~bit(highest);
      }
      boolean isNew = (seen[word(number)] & bit(number)) == 0;
      seen[word(number)] |= bit(number);
      return isNew;
    }

    private static int word(long number) {
      return (int) (number % WINDOW) / Long.SIZE;
    }

    private static long bit(long number) {
      return 1L << number;
    }
  }
}
