package dev.partita.conformance.durability;

import dev.partita.conformance.ServerProcess;
import dev.partita.testing.powerloss.DiskSeries;
import dev.partita.testing.powerloss.FileSystemKind;
import dev.partita.testing.powerloss.PowerLoss;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** The recorded file changes of a server that is loaded and killed several times. */
final class Recording {
  private static final long LIFE_SECONDS_MAX = 300;

  private final PowerLoss powerLoss;
  private final RecordedLoad load;

  /** The start of each event in the journal. */
  private final List<Long> eventPositions;

  /** The events at which the server was ready, one for each start. */
  private final List<Integer> starts;

  private Recording(PowerLoss powerLoss, RecordedLoad load, List<Long> startMoments)
      throws IOException {
    this.powerLoss = powerLoss;
    this.load = load;
    this.eventPositions = powerLoss.eventPositions();
    this.starts = startMoments.stream().map(this::eventsUntil).toList();
  }

  /** Starts a server on a directory, with the environment for recording. */
  @FunctionalInterface
  interface Starter {
    ServerProcess start(Path data, PowerLoss powerLoss);
  }

  /** How often a server is killed, and how many requests it acknowledges before each kill. */
  record Lives(int count, int acknowledgedMin, int acknowledgedMax) {}

  /** Makes a recording in {@code directory}, which must be new. */
  static Recording make(Path directory, Starter starter, Lives lives, SplittableRandom random)
      throws IOException, InterruptedException {
    Path data = Files.createDirectories(directory.resolve("data"));
    PowerLoss powerLoss = PowerLoss.of(data, Files.createDirectory(directory.resolve("scratch")));
    RecordedLoad load = new RecordedLoad(() -> journalBytes(powerLoss), random.nextLong());
    List<Long> starts = new ArrayList<>();
    for (int life = 0; life < lives.count; life++) {
      try (ServerProcess server = starter.start(data, powerLoss)) {
        starts.add(journalBytes(powerLoss));
        int acknowledged =
            load.acknowledged() + random.nextInt(lives.acknowledgedMin, lives.acknowledgedMax);
        load.start(server.address());
        awaitAcknowledged(load, acknowledged);
        server.kill();
        load.join();
      }
    }
    return new Recording(powerLoss, load, starts);
  }

  private static void awaitAcknowledged(RecordedLoad load, int count) throws InterruptedException {
    for (long waited = 0; load.acknowledged() < count; waited++) {
      if (waited > LIFE_SECONDS_MAX * 1_000) {
        throw new IllegalStateException("only " + load.acknowledged() + " were acknowledged");
      }
      Thread.sleep(1);
    }
  }

  private static long journalBytes(PowerLoss powerLoss) {
    try {
      return powerLoss.journalBytes();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  RecordedLoad load() {
    return load;
  }

  int eventCount() {
    return eventPositions.size();
  }

  /** The moment of a cut after this many events, in the unit of the histories. */
  long moment(int events) {
    return events == eventCount() ? Long.MAX_VALUE - 1 : eventPositions.get(events);
  }

  /** The smallest number of events that includes {@code moment}. */
  int eventsUntil(long moment) {
    int place = Collections.binarySearch(eventPositions, moment);
    return place >= 0 ? place : -place - 1;
  }

  /** The events at which the server was ready, one for each start. */
  List<Integer> starts() {
    return starts;
  }

  /** Creates a possible disk after a power loss behind this many events. */
  void disk(Path target, int events, long seed) throws IOException {
    powerLoss.disk(target, events, FileSystemKind.JOURNALING, seed);
  }

  /** For creating very many disks. */
  DiskSeries disks() throws IOException {
    return powerLoss.disks();
  }
}
