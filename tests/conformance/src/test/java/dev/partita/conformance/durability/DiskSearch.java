package dev.partita.conformance.durability;

import dev.partita.conformance.durability.Inspection.Finding;
import dev.partita.testing.Directories;
import dev.partita.testing.powerloss.DiskSeries;
import dev.partita.testing.powerloss.FileSystemKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Opens very many disks from recordings in this process, one after another. Keeps the disk of every
 * failure.
 */
final class DiskSearch implements AutoCloseable {
  /** Opening the stores takes some hundred events, which are the most delicate ones. */
  private static final int EVENTS_BEFORE_START = 300;

  private static final int EVENTS_AFTER_START = 100;

  private static final int FAILURES_MAX = 10;

  private final Path scratch;
  private final DiskReader reader = new DiskReader();
  private final List<String> failures = new ArrayList<>();

  /**
   * @param scratch where disks are created, preferably a file system in memory
   */
  DiskSearch(Path scratch) {
    this.scratch = scratch;
  }

  /** A cut, and the seed for the disk created from it. */
  private record Cut(int events, long diskSeed) {}

  /** Creates and opens this many disks of a recording. Half of them are cut close to its starts. */
  void search(Recording recording, int disks, SplittableRandom random) throws IOException {
    List<Cut> cuts =
        IntStream.range(0, disks)
            .mapToObj(number -> new Cut(cut(recording, number % 2 == 0, random), random.nextLong()))
            .sorted(Comparator.comparingInt(Cut::events))
            .toList();
    DiskSeries series = recording.disks();
    Path disk = scratch.resolve("disk");
    for (Cut cut : cuts) {
      series.write(disk, cut.events, FileSystemKind.JOURNALING, cut.diskSeed);
      String problem = problem(recording, cut, disk);
      Directories.delete(disk);
      if (!problem.isEmpty()) {
        keep(recording, cut, problem);
      }
    }
  }

  private static int cut(Recording recording, boolean aroundStart, SplittableRandom random) {
    int events = recording.eventCount();
    if (!aroundStart) {
      return random.nextInt(events + 1);
    }
    int start = recording.starts().get(random.nextInt(recording.starts().size()));
    return Math.clamp(start + random.nextInt(-EVENTS_BEFORE_START, EVENTS_AFTER_START), 0, events);
  }

  private String problem(Recording recording, Cut cut, Path disk) {
    try {
      List<Finding> findings =
          Inspection.of(reader.read(disk), recording.load(), recording.moment(cut.events));
      return findings.isEmpty() ? "" : findings.toString();
    } catch (RuntimeException refused) {
      return "refused: " + refused;
    }
  }

  /** Opening has changed the disk, so it is created again. */
  private void keep(Recording recording, Cut cut, String problem) throws IOException {
    Path kept = Files.createTempDirectory("partita-failed-disk-");
    recording.disk(kept, cut.events, cut.diskSeed);
    failures.add(
        "%s, cut after %d of %d events, disk %d: %s"
            .formatted(kept, cut.events, recording.eventCount(), cut.diskSeed, problem));
    if (failures.size() >= FAILURES_MAX) {
      throw new AssertionError(String.join("\n", failures));
    }
  }

  /** The number of stores that differed from earlier ones and were opened. A disk has two. */
  long storesOpened() {
    return reader.storesOpened();
  }

  /** A line for each disk that failed: where it is stored, and what is wrong. */
  List<String> failures() {
    return failures;
  }

  @Override
  public void close() {
    reader.close();
  }
}
