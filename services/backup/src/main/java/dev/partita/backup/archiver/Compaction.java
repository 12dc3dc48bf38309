package dev.partita.backup.archiver;

import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Run;
import dev.partita.backup.archive.Timeline;
import dev.partita.base.HybridLogicalClock;
import dev.partita.base.ShiftableClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Decides which runs to merge and when to scan again, which bounds the cost of a restore. */
final class Compaction {
  private static final int FAN_IN = 8;
  private static final int FAN_IN_MAX = 16;
  private static final long SMALL_RUN_BYTES = 256 << 10;
  private static final long BASE_INTERVAL_MILLIS = TimeUnit.HOURS.toMillis(12);

  /** A reader holds up to 1 MiB for each run. Eight tiers at rest have at most 56 runs. */
  private static final int OPEN_RUNS_MAX = 64;

  private Compaction() {}

  /** Whether new runs must wait, because a restore would have to read too many at once. */
  static boolean isBehind(Timeline timeline) {
    long start = timeline.bases().isEmpty() ? 0 : timeline.bases().getLast().start();
    return timeline.changesBetween(start, Long.MAX_VALUE).size() >= OPEN_RUNS_MAX;
  }

  /**
   * The runs to merge next; empty if there are none. Runs that follow different bases are never
   * merged, because they expire at different times.
   */
  static List<Run> pick(Timeline timeline, List<Run> busy) {
    Map<List<Long>, List<Run>> tiers = new LinkedHashMap<>();
    for (Run run :
        timeline.changes().stream()
            .filter(each -> !busy.contains(each))
            .sorted(Comparator.comparingLong(Run::bytes))
            .toList()) {
      long laterBases =
          timeline.bases().stream().filter(base -> base.start() >= run.maxTime()).count();
      tiers
          .computeIfAbsent(
              List.of(laterBases, laterBases > 0 ? 0 : level(run)), _ -> new ArrayList<>())
          .add(run);
    }
    for (var tier : tiers.entrySet()) {
      List<Run> runs = tier.getValue();
      if (runs.size() >= (tier.getKey().getFirst() > 0 ? 2 : FAN_IN)) {
        return runs.subList(0, Math.min(runs.size(), FAN_IN_MAX));
      }
    }
    return List.of();
  }

  private static long level(Run run) {
    long level = 0;
    for (long size = run.bytes() / SMALL_RUN_BYTES; size > 0; size /= FAN_IN) {
      level++;
    }
    return level;
  }

  /** Whether the changes outweigh the last base, or keep data from before the window alive. */
  static boolean needsBase(Manifest manifest, ShiftableClock clock) {
    Timeline timeline = manifest.timeline();
    if (timeline.bases().isEmpty() || timeline.scan() != null) {
      return true;
    }
    Timeline.Base last = timeline.bases().getLast();
    long age = clock.ageMillis(HybridLogicalClock.wallMillis(last.end()));
    long changed = Run.totalBytes(timeline.changesBetween(last.start(), Long.MAX_VALUE));
    return manifest.kind() == Manifest.Kind.RECOVERY
        && age >= BASE_INTERVAL_MILLIS
        && changed > 0
        && (changed > Run.totalBytes(last.parts())
            || age >= TimeUnit.DAYS.toMillis(manifest.recoveryDays()));
  }
}
