package dev.partita.backup.restore;

import dev.partita.backup.archive.ArchiveFiles;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.Run;
import dev.partita.backup.archive.Timeline;
import dev.partita.backup.store.ObjectStore;
import dev.partita.engine.controlplane.LoadSize;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Estimates the size of a table at a time of its archive. */
final class RestoreSize {
  private RestoreSize() {}

  static LoadSize of(Manifest source, long time, ArchiveFiles files) throws IOException {
    long latest = source.table().itemBytes();
    Timeline timeline = source.timeline();
    if (timeline.bases().isEmpty()) {
      return new LoadSize(latest, 0);
    }
    // The table may have been much smaller or larger then than it was last.
    Timeline.Base base = timeline.baseFor(time);
    List<Run> runs = new ArrayList<>(base.parts());
    runs.addAll(timeline.changesBetween(base.start(), time));
    long least = Math.min(latest, Run.totalBytes(runs));
    long expected = Math.max(least, Run.totalBytes(base.parts()));
    return new LoadSize(
        expected,
        least < LoadSize.CHECKED_BYTES_MIN ? 0 : (long) (least * compressedShare(runs, files)));
  }

  /** From the files of the largest run. An archive compresses better than a store. */
  private static double compressedShare(List<Run> runs, ArchiveFiles files) throws IOException {
    Run run = runs.stream().max(Comparator.comparingLong(Run::bytes)).orElseThrow();
    String first = files.keys(List.of(run)).getFirst();
    double fileBytes =
        files.store().list(first.substring(0, first.lastIndexOf('/') + 1), null).stream()
            .mapToLong(ObjectStore.Entry::bytes)
            .average()
            .orElse(0);
    return Math.min(1, fileBytes * run.files() / run.bytes());
  }
}
