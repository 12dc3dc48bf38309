package dev.partita.migrate.follow;

import dev.partita.base.Bytes;
import dev.partita.base.Clock;
import dev.partita.base.lock.LockedFile;
import dev.partita.migrate.remote.Permits;
import dev.partita.migrate.remote.Remote;
import dev.partita.migrate.remote.TableReader;
import dev.partita.migrate.remote.TableWriter;
import dev.partita.migrate.remote.Tasks;
import dev.partita.migrate.spool.Entry;
import dev.partita.migrate.spool.Spool;
import dev.partita.migrate.state.DamagedStateException;
import dev.partita.migrate.state.StateDirectory;
import dev.partita.migrate.state.TablePair;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/** Carries the changes of one table through its spool. Thread-safe. */
public final class Follower implements Closeable {
  /** Streams keep their records for 24 hours. */
  private static final Duration ABSENCE_MAX = Duration.ofHours(24).minusMinutes(10);

  private static final Duration MARK_INTERVAL = Duration.ofMinutes(1);
  private static final long POLL_MILLIS = 20;
  private static final int REFRESH_KEYS_MAX = 1_000;

  private final String table;
  private final Clock clock;
  private final LockedFile lock;
  private final Spool spool;
  private final StreamCapture capture;
  private final Replay replay;

  /** Creates the files of a follower that begins at the present end of its stream. */
  public static void create(Path directory, Clock clock) throws IOException, InterruptedException {
    Spool.create(directory.resolve("spool"), clock.wallMillis());
  }

  /**
   * Opens the files.
   *
   * @param isNew whether the position in the stream is still to be recorded
   */
  public Follower(
      Path directory, boolean isNew, Remote source, TablePair pair, Permits permits, Clock clock)
      throws IOException {
    Path checkpoint = directory.resolve("stream.checkpoint");
    if (!isNew && !Files.exists(checkpoint)) {
      throw new DamagedStateException(checkpoint + " is missing");
    }
    this.table = pair.source();
    this.clock = clock;
    // The run lock is not enough: an operator may have deleted its file.
    LockedFile locked = LockedFile.tryOpen(directory.resolve("spool.lock"));
    if (locked == null) {
      throw new IOException("another process is using " + directory);
    }
    lock = locked;
    try {
      spool = new Spool(directory.resolve("spool"));
    } catch (IOException failed) {
      locked.close();
      throw failed;
    }
    capture = new StreamCapture(source, pair, checkpoint, spool, clock);
    replay = new Replay(spool, permits);
  }

  /** Spools the stream until the thread is interrupted. */
  public void capture() throws IOException, InterruptedException {
    requireRecent();
    Tasks.runAll(List.of(capture::run, this::markCaptured));
  }

  /** Guards against a server that skips expired records without saying so. */
  private void requireRecent() throws IOException {
    Instant captured = Instant.ofEpochMilli(spool.positions().capturedAtMillis());
    if (clock.wallMillis() - captured.toEpochMilli() > ABSENCE_MAX.toMillis()) {
      throw new IOException(
          "the stream of %s has a gap: it was read up to %s and keeps records for 24 hours; unless"
                  .formatted(table, captured)
              + " this machine's clock is wrong, "
              + StateDirectory.START_OVER);
    }
  }

  private void markCaptured() throws IOException, InterruptedException {
    while (true) {
      Thread.sleep(1_000);
      requireRecent();
      OptionalLong behind = captureLagMillis();
      long captured = clock.wallMillis() - behind.orElse(0);
      if (behind.isPresent()
          && Math.abs(captured - spool.positions().capturedAtMillis()) > MARK_INTERVAL.toMillis()) {
        spool.markCaptured(captured);
      }
    }
  }

  /** The age of the oldest change that the spool lacks; empty if unknown. */
  public OptionalLong captureLagMillis() {
    return capture.lagMillis();
  }

  /** Applies the spool until the thread is interrupted. */
  public void replay(TableReader source, TableWriter target)
      throws IOException, InterruptedException {
    replay.run(source, target);
  }

  /** Whether the position in every shard is recorded. */
  public boolean hasPosition() {
    return capture.progress().deliveredThroughNanos().isPresent();
  }

  /** Waits until the target has every change made before {@code nanos}; false after the timeout. */
  public boolean awaitApplied(long nanos, Duration timeout) throws InterruptedException {
    long end = Long.MAX_VALUE;
    while (spool.positions().applied() < end) {
      OptionalLong through = capture.progress().deliveredThroughNanos();
      if (end == Long.MAX_VALUE && through.isPresent() && through.getAsLong() - nanos >= 0) {
        end = spool.positions().end();
      } else if (Duration.ofNanos(clock.monotonicNanos() - nanos).compareTo(timeout) > 0) {
        return false;
      } else {
        Thread.sleep(POLL_MILLIS);
      }
    }
    return true;
  }

  /** Replaces the watched key digests. The result tells whether a key was replayed since. */
  public Predicate<Bytes> watch(Set<Bytes> keys) {
    return replay.watch(keys);
  }

  /** Copies items again, in order with the changes. */
  public void refresh(List<byte[]> keys) throws IOException, InterruptedException {
    for (int first = 0; first < keys.size(); first += REFRESH_KEYS_MAX) {
      spool.append(
          keys.subList(first, Math.min(keys.size(), first + REFRESH_KEYS_MAX)).stream()
              .map(key -> Entry.of(Entry.Kind.REFRESH, key))
              .toList(),
          clock.wallMillis());
    }
  }

  /** Shows all changes to this watch before they are spooled, until {@link #release}. */
  public void watchWrites(WriteWatch watch) {
    capture.watchWrites(watch);
  }

  /** Applies no change that is spooled from now on, until {@link #release}. */
  public void hold() {
    replay.hold(true);
  }

  /** Ends a watch and a hold. */
  public void release() {
    capture.watchWrites(null);
    replay.hold(false);
  }

  /** Requires this many empty pages of each shard before changes up to now count as spooled. */
  public void readAhead(int emptyPages, long nowNanos) {
    capture.progress().readAhead(emptyPages, nowNanos);
  }

  /** The changes that this process has applied. */
  public long applied() {
    return replay.applied();
  }

  /** The size of the unapplied changes. */
  public long backlogBytes() {
    Spool.Positions positions = spool.positions();
    return positions.end() - positions.applied();
  }

  /** The age of the oldest change that the spool or the replay lacks; empty if unknown. */
  public OptionalLong lagMillis() {
    long oldest = replay.oldestMillis();
    return captureLagMillis().stream()
        .map(lag -> oldest == 0 ? lag : Math.max(lag, clock.wallMillis() - oldest))
        .findFirst();
  }

  /** Why requests to the stream are being retried. */
  public Optional<String> problem() {
    return capture.progress().streamFailure().map(cause -> "the stream: " + cause);
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      spool.close();
    }
  }
}
