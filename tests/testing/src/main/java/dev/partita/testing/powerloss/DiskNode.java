package dev.partita.testing.powerloss;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A file or directory: its content for the process, and the part that must be on disk. */
final class DiskNode {
  private static final int SECTOR_BYTES = 512;

  final boolean isDirectory;

  /** The names as the process last saw them. */
  final Map<String, DiskNode> names = new TreeMap<>();

  /** The names that were durable when the journal began. */
  final Map<String, DiskNode> baseNames = new TreeMap<>();

  /** Read on demand, so that a directory can be larger than the heap. Null for no content. */
  private final @Nullable Path base;

  private final List<JournalEvent> changes = new ArrayList<>();

  /** Everything before this position of the journal was forced to disk. */
  private long forcedUpTo = -1;

  private DiskNode(boolean isDirectory, @Nullable Path base) {
    this.isDirectory = isDirectory;
    this.base = base;
  }

  static DiskNode directory() {
    return new DiskNode(true, null);
  }

  /** A file with the durable content of {@code base} when the journal began. */
  static DiskNode file(@Nullable Path base) {
    return new DiskNode(false, base);
  }

  void change(JournalEvent change) {
    changes.add(change);
  }

  void force(long begun) {
    forcedUpTo = Math.max(forcedUpTo, begun);
  }

  boolean isForced(long position) {
    return position < forcedUpTo;
  }

  /**
   * The forced content, plus none, all or a first part of the later writes.
   *
   * @param keepsSectors whether a torn write over existing bytes changes a random set of whole
   *     sectors, instead of ending at any byte
   */
  byte[] contentOnDisk(Random random, boolean keepsSectors) throws IOException {
    int forced = 0;
    while (forced < changes.size() && isForced(changes.get(forced).position())) {
      forced++;
    }
    int later = changes.size() - forced;
    int kept =
        switch (random.nextInt(3)) {
          case 0 -> 0;
          case 1 -> later;
          default -> later == 0 ? 0 : random.nextInt(later + 1);
        };
    Content content = new Content(base == null ? new byte[0] : Files.readAllBytes(base));
    for (JournalEvent change : changes.subList(0, forced + kept)) {
      content.apply(change, Integer.MAX_VALUE);
    }
    if (kept < later
        && random.nextBoolean()
        && changes.get(forced + kept) instanceof JournalEvent.Write torn) {
      if (keepsSectors && torn.offset() < content.length) {
        content.applySectors(torn, random);
      } else {
        content.apply(torn, random.nextInt(torn.bytes().length + 1));
      }
    }
    return content.bytes();
  }

  /** The growing content of a file. */
  private static final class Content {
    private byte[] bytes;
    private int length;

    Content(byte[] base) {
      bytes = base;
      length = base.length;
    }

    void apply(JournalEvent change, int bytesMax) {
      switch (change) {
        case JournalEvent.Write write -> {
          int count = Math.min(bytesMax, write.bytes().length);
          int offset = Math.toIntExact(write.offset());
          setLength(Math.max(length, offset + count));
          System.arraycopy(write.bytes(), 0, bytes, offset, count);
        }
        case JournalEvent.Truncate truncate -> setLength(Math.toIntExact(truncate.length()));
        case JournalEvent.Allocate allocate ->
            setLength(Math.max(length, Math.toIntExact(allocate.length())));
        case JournalEvent.Create _,
            JournalEvent.Fsync _,
            JournalEvent.Rename _,
            JournalEvent.Unlink _,
            JournalEvent.MakeDirectory _,
            JournalEvent.Link _,
            JournalEvent.Note _ ->
            throw new IllegalStateException("no change of content: " + change);
      }
    }

    /** The length stays, so what the write would append is lost. */
    void applySectors(JournalEvent.Write write, Random random) {
      int offset = Math.toIntExact(write.offset());
      int end = Math.min(length, offset + write.bytes().length);
      int start = offset;
      while (start < end) {
        int next = Math.min(end, (start / SECTOR_BYTES + 1) * SECTOR_BYTES);
        if (random.nextBoolean()) {
          System.arraycopy(write.bytes(), start - offset, bytes, start, next - start);
        }
        start = next;
      }
    }

    private void setLength(int newLength) {
      if (newLength > bytes.length) {
        bytes = Arrays.copyOf(bytes, Math.max(newLength, 2 * bytes.length));
      }
      if (newLength < length) {
        Arrays.fill(bytes, newLength, length, (byte) 0);
      }
      length = newLength;
    }

    byte[] bytes() {
      return Arrays.copyOf(bytes, length);
    }
  }
}
