package dev.partita.conformance.durability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.partita.conformance.JvmPool;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.durability.Inspection.Finding;
import dev.partita.testing.Directories;
import dev.partita.testing.powerloss.PowerLoss;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulates power loss under load. After the next start, all acknowledged writes are there, and
 * nothing else except requests that were in flight.
 *
 * <p>The changes to the server's files are recorded while it is loaded and killed (kill -9). From
 * the recording, disks are created as power loss at different moments may leave them. A server is
 * started on a few of them; very many others are opened in this process. Repeat a failure with
 * {@code -Dpartita.seed=N}: load and cuts are the same, the interleaving of threads is not. {@code
 * -Dpartita.powerloss.recordings=N} and {@code -Dpartita.powerloss.disks=N} make the test longer.
 */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "cuts the power of one process")
@Tag("slow")
class PowerLossTest {
  private static final int RECORDINGS = Integer.getInteger("partita.powerloss.recordings", 1);
  private static final int CUTS = 5;
  private static final int DISKS = Integer.getInteger("partita.powerloss.disks", 100);
  private static final int DISKS_OF_A_RECORDING = 5_000;
  private static final int ASYNC_DISKS_MAX = 12;
  private static final Recording.Lives LIVES = new Recording.Lives(2, 100, 2_000);
  private static final Recording.Lives ONE_LIFE = new Recording.Lives(1, 100, 2_000);
  private static final Recording.Lives SHORT_LIVES = new Recording.Lives(6, 1, 60);

  /** A file system on which forcing to disk costs nothing. */
  private static final Path MEMORY = Path.of("/dev/shm");

  @TempDir Path temporary;

  @BeforeAll
  static void needsLinuxAndACompiler() {
    boolean available = PowerLoss.isAvailable();
    assertTrue(
        available || !"true".equals(System.getenv("CI")), "power loss needs Linux and cc in CI");
    assumeTrue(available, "power loss is tested on Linux with a C compiler (cc) only");
  }

  @Test
  void acknowledgedWritesOutliveThePowerLoss() throws Exception {
    SplittableRandom random = new SplittableRandom(Seeds.next("power loss"));
    for (int number = 0; number < RECORDINGS; number++) {
      Recording recording = record("recording" + number, "sync", LIVES, random);
      List<Long> acknowledgements = recording.load().acknowledgements();
      for (int cut = 0; cut < CUTS; cut++) {
        // Cut at the end, directly after an acknowledgement, or anywhere.
        int events =
            cut == 0
                ? recording.eventCount()
                : cut % 2 == 0
                    ? random.nextInt(recording.eventCount() + 1)
                    : recording.eventsUntil(
                        acknowledgements.get(random.nextInt(acknowledgements.size())));
        long diskSeed = random.nextLong();
        String which =
            "recording %d, cut after %d of %d events, disk %d"
                .formatted(number, events, recording.eventCount(), diskSeed);
        try (ServerProcess server =
            ServerProcess.startPooled(disk(recording, events, diskSeed), options("sync"))) {
          List<Finding> findings =
              Inspection.of(server.address(), recording.load(), recording.moment(events));
          assertEquals(List.of(), findings, which);
          try (TableClient client = new TableClient(server.address())) {
            assertEquals("", client.indexProblem(), which);
          }
        }
      }
    }
  }

  /** The server flushes and compacts all the time and is killed soon after each start. */
  @Test
  void noneOfVeryManyDisksIsRefusedOrLacksWhatWasAcknowledged() throws Exception {
    SplittableRandom random = new SplittableRandom(Seeds.next("very many disks"));
    Path scratch =
        Files.isWritable(MEMORY)
            ? Files.createTempDirectory(MEMORY, "partita-disks-")
            : Files.createDirectory(temporary.resolve("disks"));
    try (DiskSearch search = new DiskSearch(scratch)) {
      for (int done = 0; done < DISKS; done += DISKS_OF_A_RECORDING) {
        Path directory = temporary.resolve("from-disk" + done);
        Recording recording =
            Recording.make(
                directory,
                (data, powerLoss) ->
                    ServerProcess.start(
                        FlushingServer.class.getName(), data, powerLoss.environment()),
                SHORT_LIVES,
                random);
        int disks = Math.min(DISKS_OF_A_RECORDING, DISKS - done);
        search.search(recording, disks, random);
        Directories.delete(directory);
        System.out.println(
            "%d disks, %d stores opened, %d failures"
                .formatted(done + disks, search.storesOpened(), search.failures().size()));
      }
      assertEquals(List.of(), search.failures());
    } finally {
      Directories.delete(scratch);
    }
  }

  /** Shows that the tests above can fail: without fsync, acknowledged writes are really lost. */
  @Test
  void withoutForcingThemAcknowledgedWritesGoMissing() throws Exception {
    SplittableRandom random = new SplittableRandom(Seeds.next("power loss"));
    Recording recording = record("async", "async", ONE_LIFE, random);
    for (int number = 0; number < ASYNC_DISKS_MAX; number++) {
      Path disk = disk(recording, recording.eventCount(), random.nextLong());
      try (ServerProcess server =
          ServerProcess.launchPooled(JvmPool.SINGLE_SERVERS, disk, Map.of(), options("async"))) {
        if (!server.awaitReady()) {
          // A hole in an unforced log is refused as damage.
          continue;
        }
        List<Finding> findings =
            Inspection.of(
                server.address(), recording.load(), recording.moment(recording.eventCount()));
        assertEquals(List.of(), findings.stream().filter(found -> !found.isLoss()).toList());
        if (!findings.isEmpty()) {
          return;
        }
      }
    }
    throw new AssertionError("no disk lacks an acknowledged write: this test proves nothing");
  }

  private static String[] options(String durability) {
    return new String[] {"--durability", durability, "--replication-groups", "2"};
  }

  private Recording record(
      String name, String durability, Recording.Lives lives, SplittableRandom random)
      throws Exception {
    return Recording.make(
        temporary.resolve(name),
        (data, powerLoss) ->
            ServerProcess.start(data, powerLoss.environment(), options(durability)),
        lives,
        random);
  }

  /** Creates a disk, and deletes the previous one. */
  private Path disk(Recording recording, int events, long seed) throws IOException {
    Path parent = Files.createDirectories(temporary.resolve("disk"));
    Directories.empty(parent);
    Path disk = parent.resolve(Long.toHexString(seed));
    recording.disk(disk, events, seed);
    return disk;
  }
}
