package dev.partita.testing.powerloss;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Creates disks from one recording, each cut at the same event as the previous one or later. The
 * events before a cut are applied only once. Created by {@link PowerLoss#disks}. Not thread-safe.
 */
public final class DiskSeries {
  private final DiskImage image;
  private final List<JournalEvent> events;
  private int replayed;

  DiskSeries(DiskImage image, List<JournalEvent> events) {
    this.image = image;
    this.events = events;
  }

  /**
   * Like {@link PowerLoss#disk}.
   *
   * @param eventCount not smaller than for the previous disk
   */
  public void write(Path target, int eventCount, FileSystemKind kind, long seed)
      throws IOException {
    if (eventCount < replayed) {
      throw new IllegalArgumentException(eventCount + " events, but " + replayed + " are replayed");
    }
    image.replay(events.subList(replayed, eventCount));
    replayed = eventCount;
    // The first numbers of Random are similar for neighbouring seeds.
    image.write(target, kind, new Random(new SplittableRandom(seed).nextLong()));
  }
}
