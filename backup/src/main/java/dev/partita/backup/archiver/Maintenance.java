package dev.partita.backup.archiver;

import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Run;
import dev.partita.backup.archive.Timeline;
import dev.partita.backup.job.PermanentFailure;
import dev.partita.backup.job.Workers;
import dev.partita.base.HybridLogicalClock;
import dev.partita.base.ShiftableClock;
import dev.partita.engine.feed.TableFeed;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The slow work on one archive: bases, compaction, retention and deletion. */
final class Maintenance implements Workers.Step {
  private static final Logger LOGGER = LoggerFactory.getLogger(Maintenance.class);
  private static final long IDLE_MILLIS = 60_000;
  private static final long PINNED_MILLIS = 1_000;

  /** Keeps the edge of the window readable for a job that is just being accepted. */
  private static final long GRACE_MILLIS = TimeUnit.MINUTES.toMillis(10);

  private final Archiver archiver;
  private final String id;
  private @Nullable BaseScan scan;
  private boolean hasGarbage = true;

  Maintenance(Archiver archiver, String id) {
    this.archiver = archiver;
    this.id = id;
  }

  @Override
  public long run() throws IOException {
    Manifest manifest = archiver.archives().own(id);
    if (manifest == null) {
      archiver.release(id);
      return Workers.DONE;
    }
    ArchiveWriter writer = archiver.writer(id);
    if (manifest.state() == Manifest.State.DELETED || isExpired(manifest, archiver.clock())) {
      if (archiver.isPinned(id)) {
        return PINNED_MILLIS;
      }
      writer.purge();
      return 0;
    }
    return maintain(writer, Objects.requireNonNullElse(archiver.archives().own(id), manifest));
  }

  /** Does one piece of work. The manifest must have been read after the claim. */
  private long maintain(ArchiveWriter writer, Manifest manifest) throws IOException {
    boolean open = manifest.state() == Manifest.State.OPEN;
    boolean pinned = archiver.isPinned(id);
    if (hasGarbage && !pinned) {
      writer.sweep();
      hasGarbage = false;
    }
    boolean compacted = compact(writer, manifest.timeline());
    if ((open && scan(writer, manifest)) || compacted) {
      return 0;
    }
    long from = retainedFrom(manifest);
    if (!archiver.isPinned(id)
        && manifest.timeline().retainFrom(from).earliest() != manifest.timeline().earliest()) {
      hasGarbage = true;
      writer.change(timeline -> timeline.retainFrom(from));
      return 0;
    }
    if (open || pinned) {
      return pinned ? PINNED_MILLIS : IDLE_MILLIS;
    }
    // Updates the stored manifest of an archive that was sealed while the store was down.
    writer.change(UnaryOperator.identity());
    writer.sweep();
    archiver.settle(id);
    return Workers.DONE;
  }

  private boolean compact(ArchiveWriter writer, Timeline timeline) throws IOException {
    List<Run> runs = Compaction.pick(timeline);
    if (runs.isEmpty()) {
      return false;
    }
    hasGarbage = true;
    try {
      Run merged = Compaction.merge(writer.files(), runs);
      writer.change(present -> present.with(merged, runs));
      return true;
    } catch (PermanentFailure corrupt) {
      LOGGER.error("Failed to compact archive {}: {}", id, corrupt.getMessage());
      archiver.interrupt(id, String.valueOf(corrupt.getMessage()));
      return false;
    }
  }

  private boolean scan(ArchiveWriter writer, Manifest manifest) throws IOException {
    TableFeed feed = archiver.feed(manifest);
    if (feed == null || !Compaction.needsBase(manifest, archiver.clock())) {
      return false;
    }
    BaseScan current = scan != null ? scan : new BaseScan(writer, feed, manifest.timeline());
    scan = null;
    try {
      if (current.advance()) {
        archiver.wake(id);
      } else {
        scan = current;
      }
    } catch (IOException failed) {
      hasGarbage = true;
      throw failed;
    }
    return true;
  }

  private long retainedFrom(Manifest manifest) {
    ShiftableClock clock = archiver.clock();
    return manifest.kind() != Manifest.Kind.RECOVERY
        ? manifest.time()
        : HybridLogicalClock.endOf(
            clock.untranslate(
                clock.wallMillis()
                    - TimeUnit.DAYS.toMillis(manifest.recoveryDays())
                    - GRACE_MILLIS));
  }

  static boolean isExpired(Manifest manifest, ShiftableClock clock) {
    long age = clock.ageMillis(manifest.millis());
    return manifest.state() == Manifest.State.SEALED
        && switch (manifest.kind()) {
          case USER -> false;
          case SYSTEM -> age >= Manifest.SYSTEM_RETENTION.toMillis();
          case RECOVERY -> age >= TimeUnit.DAYS.toMillis(manifest.recoveryDays()) + GRACE_MILLIS;
        };
  }
}
