package dev.partita.migrate.spool;

import dev.partita.base.file.DurableFile;
import dev.partita.json.JsonRecord;
import dev.partita.json.JsonRecord.Name;
import dev.partita.migrate.state.DamagedStateException;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.StateFile;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An append-only queue in segment files, each named by the offset of its first byte. The committed
 * end is stored apart from them, so that damage cannot pass for an interrupted append. Any thread
 * may append, and one reads.
 */
public final class Spool implements Closeable {
  private static final long SEGMENT_BYTES = 16 << 20;
  private static final Pattern SEGMENT = Pattern.compile("([0-9]{18})\\.spool");

  private final Path directory;
  private final StateFile<Positions> file;
  private final Object saving = new Object();
  private final NavigableMap<Long, Path> segments = new TreeMap<>();
  private final long segmentBytes;
  private volatile Positions positions;
  private RandomAccessFile tail;
  private long written;
  private @Nullable IOException failure;

  /**
   * The durable positions.
   *
   * @param capturedAtMillis all changes from before this local time were appended
   */
  public record Positions(long applied, long end, @Name("CapturedAt") long capturedAtMillis)
      implements JsonRecord {}

  /**
   * The oldest unapplied entries.
   *
   * @param end the offset after them
   * @param changedAtMillis when the first was made
   */
  public record Window(List<Entry> entries, long end, long changedAtMillis) {}

  /** Creates an empty spool. */
  public static void create(Path directory, long nowMillis)
      throws IOException, InterruptedException {
    try {
      Files.createDirectories(directory);
      DurableFile.write(segment(directory, 0), _ -> {});
    } catch (IOException failed) {
      throw StateDirectory.writeFailure(directory, failed);
    }
    positionsFile(directory).write(new Positions(0, 0, nowMillis));
  }

  /** Opens a spool and discards what was not committed. */
  public Spool(Path directory) throws IOException {
    this(directory, SEGMENT_BYTES);
  }

  Spool(Path directory, long segmentBytes) throws IOException {
    this.directory = directory;
    this.segmentBytes = segmentBytes;
    file = positionsFile(directory);
    positions = file.read();
    written = positions.end;
    try (Stream<Path> files = Files.list(directory)) {
      for (Path path : files.toList()) {
        Matcher name = SEGMENT.matcher(path.getFileName().toString());
        if (name.matches() && Long.parseLong(name.group(1)) > written) {
          Files.delete(path);
        } else if (name.matches()) {
          segments.put(Long.parseLong(name.group(1)), path);
        }
      }
    }
    deleteApplied();
    long covered = positions.applied;
    for (Map.Entry<Long, Path> segment : segments.entrySet()) {
      if (segment.getKey() <= covered) {
        covered = segment.getKey() + Files.size(segment.getValue());
      }
    }
    if (segments.isEmpty() || covered < written || segments.firstKey() > positions.applied) {
      throw new DamagedStateException("the spool in " + directory + " is incomplete");
    }
    tail = new RandomAccessFile(segments.lastEntry().getValue().toFile(), "rw");
    tail.setLength(written - segments.lastKey());
    tail.seek(tail.length());
  }

  private static StateFile<Positions> positionsFile(Path directory) {
    return new StateFile<>(directory.resolve("positions.json"), Positions.class);
  }

  private static Path segment(Path directory, long offset) {
    return directory.resolve(String.format(Locale.ROOT, "%018d.spool", offset));
  }

  /** The positions on disk. */
  public Positions positions() {
    return positions;
  }

  /** Appends entries; they are on disk when this returns. After a failure, all appends fail. */
  public void append(List<Entry> entries, long changedAtMillis)
      throws IOException, InterruptedException {
    long end = write(new Frame(changedAtMillis, entries));
    synchronized (saving) {
      // Concurrent appends share one commit.
      if (positions.end < end) {
        save(new Positions(positions.applied, sync(), positions.capturedAtMillis));
      }
    }
  }

  private synchronized long write(Frame frame) throws IOException {
    requireUsable();
    try {
      if (written - segments.lastKey() >= segmentBytes) {
        tail.getFD().sync();
        tail.close();
        segments.put(written, segment(directory, written));
        tail = new RandomAccessFile(segment(directory, written).toFile(), "rw");
      }
      byte[] bytes = frame.encode(written);
      tail.write(bytes);
      written += bytes.length;
      return written;
    } catch (IOException failed) {
      throw fail(failed);
    }
  }

  private synchronized long sync() throws IOException {
    requireUsable();
    try {
      tail.getFD().sync();
      return written;
    } catch (IOException failed) {
      throw fail(failed);
    }
  }

  private void requireUsable() throws IOException {
    if (failure != null) {
      throw new IOException(failure.getMessage(), failure);
    }
  }

  private IOException fail(IOException failed) {
    failure = StateDirectory.writeFailure(directory, failed);
    return failure;
  }

  private void save(Positions next) throws IOException, InterruptedException {
    file.write(next);
    positions = next;
  }

  /** Reads frames until they have {@code bytesMax} bytes or a segment ends; null if none waits. */
  public @Nullable Window read(long bytesMax) throws IOException {
    Positions now = positions;
    if (now.applied == now.end) {
      return null;
    }
    long start;
    long end;
    synchronized (this) {
      start = Objects.requireNonNull(segments.floorKey(now.applied));
      end = Math.min(now.end, Objects.requireNonNullElse(segments.higherKey(start), now.end));
    }
    List<Entry> entries = new ArrayList<>();
    long offset = now.applied;
    long changedAtMillis = Long.MAX_VALUE;
    Path path = segment(directory, start);
    if (!Files.exists(path)) {
      throw new DamagedStateException(path + " is missing");
    }
    try (RandomAccessFile segment = new RandomAccessFile(path.toFile(), "r")) {
      segment.seek(offset - start);
      while (offset < end && offset - now.applied < bytesMax) {
        Frame frame = Frame.read(segment, offset);
        if (frame == null) {
          throw new DamagedStateException(path + " is damaged at byte " + (offset - start));
        }
        entries.addAll(frame.entries());
        changedAtMillis = Math.min(changedAtMillis, frame.changedAtMillis());
        offset = start + segment.getFilePointer();
      }
    }
    return new Window(entries, offset, changedAtMillis);
  }

  /** Records that a window was applied, and frees its space. */
  public void markApplied(Window window) throws IOException, InterruptedException {
    synchronized (saving) {
      save(new Positions(window.end, positions.end, positions.capturedAtMillis));
    }
    deleteApplied();
  }

  /** Records that all changes from before this local time were appended. */
  public void markCaptured(long wallMillis) throws IOException, InterruptedException {
    synchronized (saving) {
      save(new Positions(positions.applied, positions.end, wallMillis));
    }
  }

  private synchronized void deleteApplied() throws IOException {
    Long current = segments.floorKey(positions.applied);
    while (current != null && segments.firstKey() < current) {
      Files.deleteIfExists(segments.pollFirstEntry().getValue());
    }
  }

  @Override
  public synchronized void close() throws IOException {
    tail.close();
  }
}
