package dev.partita.engine.globalindex;

import dev.partita.engine.group.PartitionId;
import dev.partita.engine.group.ReplicationGroup;
import dev.partita.storage.format.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * How far the changes of one partition have reached each part of its indexes. Thread-safe.
 *
 * <p>Usually one reader of the change log, the main one, serves all index partitions. Slow ones are
 * detached to readers of their own. A reader owns key ranges, not partitions, so it survives their
 * splits and moves. The group is told the position of the slowest reader, and a new leader resumes
 * there.
 *
 * <p>An index partition keeps one mark for each source, so a chunk must never start beyond what
 * that partition has applied. It may start earlier: applied rows are skipped.
 */
final class IndexProgress {
  /** Each detached reader reads the change log again and has a chunk in flight. */
  private static final int DETACHED_MAX = 16;

  /** A position in the change log, for the rows in some key ranges. */
  static final class Reader {
    /** Empty for the main reader, which has all other keys. */
    private final List<KeyRange> ranges;

    private long through;
    private boolean isRejoining;

    private Reader(List<KeyRange> ranges, long through) {
      this.ranges = ranges;
      this.through = through;
    }

    boolean isDetached() {
      return !ranges.isEmpty();
    }

    private boolean owns(byte[] key) {
      return ranges.stream().anyMatch(range -> range.contains(key));
    }
  }

  /**
   * What a reader does next.
   *
   * @param through its index partitions have the changes up to this sequence
   * @param countedThrough the bytes of records up to this sequence were reported before
   */
  record Turn(long through, long countedThrough, Predicate<byte[]> ownsKey) {}

  private record Counted(long through, long recordBytes) {}

  private final ReplicationGroup group;
  private final PartitionId source;
  private final Reader main = new Reader(List.of(), 0);
  private final List<Reader> detached = new ArrayList<>(0);

  /** Chunks that only detached readers lack. The backlog limit bounds them. */
  private final ArrayDeque<Counted> inBacklog = new ArrayDeque<>(1);

  IndexProgress(ReplicationGroup group, PartitionId source) {
    this.group = group;
    this.source = source;
  }

  Reader main() {
    return main;
  }

  /** The reader must have no chunk in flight. */
  synchronized Turn begin(Reader reader) {
    // The group's writer also advances the indexes, once they are all in its group.
    long indexed = group.indexedThrough(source);
    if (reader.isDetached()) {
      reader.through = Math.max(reader.through, indexed);
      return new Turn(reader.through, Long.MAX_VALUE, reader::owns);
    }
    for (Reader other : detached) {
      if (other.isRejoining) {
        main.through = Math.min(main.through, other.through);
      }
    }
    detached.removeIf(other -> other.isRejoining);
    main.through = detached.isEmpty() ? indexed : Math.max(main.through, indexed);
    long counted = inBacklog.isEmpty() ? indexed : inBacklog.getLast().through;
    List<Reader> others = List.copyOf(detached);
    return new Turn(
        main.through,
        counted,
        others.isEmpty() ? _ -> true : key -> others.stream().noneMatch(other -> other.owns(key)));
  }

  /**
   * Notes that a reader's index partitions have all changes up to a sequence.
   *
   * @param recordBytes of the records after {@link Turn#countedThrough}
   */
  void advance(Reader reader, long through, long recordBytes) {
    long slowest;
    long freedBytes = 0;
    synchronized (this) {
      reader.through = Math.max(reader.through, through);
      if (recordBytes > 0) {
        inBacklog.add(new Counted(through, recordBytes));
      }
      slowest = main.through;
      for (Reader other : detached) {
        slowest = Math.min(slowest, other.through);
      }
      while (!inBacklog.isEmpty() && inBacklog.element().through <= slowest) {
        freedBytes += inBacklog.remove().recordBytes;
      }
    }
    group.indexed(source, slowest, freedBytes);
  }

  /** How many more readers may be detached. */
  synchronized int room() {
    return DETACHED_MAX - detached.size();
  }

  /** Takes ranges from the main reader, before it advances past a chunk that they lack. */
  synchronized Reader detach(List<KeyRange> ranges) {
    Reader reader = new Reader(ranges, main.through);
    for (Reader other : detached) {
      // Ranges overlap only if a repair has set the catalog back to before a split.
      if (other.ranges.stream().anyMatch(range -> reader.owns(range.start().array()))) {
        reader.through = Math.min(reader.through, other.through);
      }
    }
    detached.add(reader);
    return reader;
  }

  /** Ends a detached reader. The main one takes its ranges back with its next turn. */
  synchronized void rejoin(Reader reader) {
    reader.isRejoining = true;
  }
}
