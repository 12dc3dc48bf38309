package dev.partita.conformance.durability;

import static dev.partita.conformance.durability.TableClient.succeeded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.RawClient.Answer;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.SmallDisk;
import dev.partita.testing.reference.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Fills the disk, slowly through writes or at once. */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "fills the disk of one process")
@Tag("slow")
class FullDiskTest {
  private static final String TABLE = "filling";
  private static final int DISK_MEBIBYTES = 288;
  private static final long BALLAST_BYTES = 64 << 20;
  private static final int BODY_BYTES = 225_000;
  private static final int PUTS_MAX = 4 * DISK_MEBIBYTES;
  private static final int REFUSALS_IN_A_ROW = 6;
  private static final int REFILLS_MAX = 10;
  private static final long REFUSAL_PAUSE_MILLIS = 150;
  private static final long RECOVERY_MILLIS_MAX = 60_000;
  private static final String DISK_FULL =
      "503 ServiceUnavailable: The server is rejecting writes: the disk is full";

  @TempDir Path mountPoint;
  private SmallDisk disk;
  private ServerProcess server;
  private TableClient client;
  private int nextNumber;

  @BeforeEach
  void startOnASmallDisk() {
    disk = SmallDisk.mount(mountPoint, DISK_MEBIBYTES);
    startServer();
    succeeded(client.createTable(TABLE));
  }

  @AfterEach
  void unmount() {
    // JUnit also calls this after an aborted setup.
    if (server != null) {
      client.close();
      server.close();
    }
    if (disk != null) {
      disk.close();
    }
  }

  private void startServer() {
    server =
        ServerProcess.startPooled(disk.directory().resolve("data"), "--replication-groups", "1");
    client = new TableClient(server.address());
  }

  /** An item that cannot be compressed, apart from the overhead of base64. */
  private static Json.ObjectOf item(int number) {
    byte[] bytes = new byte[BODY_BYTES];
    new SplittableRandom(number).nextBytes(bytes);
    return VersionedItem.key("key" + number)
        .with("body", Json.object("S", Json.text(Base64.getEncoder().encodeToString(bytes))));
  }

  private void assertThere(List<Integer> numbers) {
    for (int number : numbers) {
      Answer answer = succeeded(client.get(TABLE, "key" + number));
      assertEquals(item(number), TableClient.object(answer.json(), "Item"));
    }
  }

  /**
   * Writes items until writes stay refused: after the first refusal, a running flush may still free
   * space in the log. Returns the numbers of the accepted items.
   */
  private List<Integer> putUntilRefused() throws InterruptedException {
    List<Integer> acknowledged = new ArrayList<>();
    int refusedInARow = 0;
    while (refusedInARow < REFUSALS_IN_A_ROW) {
      int number = nextNumber++;
      assertTrue(number < PUTS_MAX, "the disk does not fill");
      Answer answer = client.put(TABLE, item(number));
      if (answer.status() == 200) {
        acknowledged.add(number);
        refusedInARow = 0;
      } else {
        assertEquals(DISK_FULL, answer.error());
        refusedInARow++;
        TimeUnit.MILLISECONDS.sleep(REFUSAL_PAUSE_MILLIS);
      }
    }
    return acknowledged;
  }

  /**
   * A flush or compaction can free space at any time, so an accepted write is repeated after the
   * disk is full again. Adds the items that fill it to {@code acknowledged}.
   */
  private void assertRefusedWhenFull(Supplier<Answer> write, List<Integer> acknowledged)
      throws InterruptedException {
    Answer answer = write.get();
    for (int refill = 0; answer.status() == 200 && refill < REFILLS_MAX; refill++) {
      acknowledged.addAll(putUntilRefused());
      answer = write.get();
    }
    assertEquals(DISK_FULL, answer.error());
  }

  private void awaitWritable(int number) throws InterruptedException {
    awaitRoom(() -> client.put(TABLE, item(number)));
  }

  /** Repeats a request until the disk has space for it. */
  private static void awaitRoom(Supplier<Answer> request) throws InterruptedException {
    Answer answer = request.get();
    for (long waited = 0; answer.status() != 200 && waited < RECOVERY_MILLIS_MAX; waited += 50) {
      TimeUnit.MILLISECONDS.sleep(50);
      answer = request.get();
    }
    succeeded(answer);
  }

  @Test
  void writesAreRefusedBeforeTheDiskIsFullAndTakenAgainWhenThereIsSpace() throws Exception {
    Path ballast = mountPoint.resolve("ballast");
    disk.fill(ballast, BALLAST_BYTES);
    succeeded(client.put(TABLE, "indexed", 1));
    List<Integer> acknowledged = putUntilRefused();
    assertTrue(acknowledged.size() > 50, "refused after " + acknowledged.size());
    assertRefusedWhenFull(() -> client.update(TABLE, "key0", 1), acknowledged);
    succeeded(client.delete(TABLE, "key" + acknowledged.removeFirst()));
    // Completes only when the global index has the change too, which needs space.
    succeeded(client.delete(TABLE, "indexed"));
    succeeded(client.createTable("another"));
    assertTrue(client.settledTable("another").isPresent());
    assertRefusedWhenFull(() -> client.put("another", "key", 1), acknowledged);
    assertThere(acknowledged);
    assertEquals(acknowledged.size(), client.scan(TABLE).size());
    Files.delete(ballast);
    awaitWritable(1_000_000);
    acknowledged.add(1_000_000);
    succeeded(client.put("another", "key", 1));
    assertEquals(0, server.terminate());
    client.close();
    startServer();
    assertThere(acknowledged);
    assertEquals(acknowledged.size(), client.scan(TABLE).size());
    assertTrue(client.settledTable("another").isPresent());
  }

  /** The server frees the space itself. */
  @Test
  void aTableCanBeDeletedOnAFullDiskAndGivesItsSpaceBack() throws Exception {
    int count = putUntilRefused().size();
    succeeded(client.deleteTable(TABLE));
    assertTrue(client.settledTable(TABLE).isEmpty());
    // Compactions that free space need some first.
    awaitRoom(() -> client.createTable(TABLE));
    for (int number = 0; number < count / 2; number++) {
      awaitWritable(number);
    }
  }

  /**
   * Another program uses up the disk while the server writes. The server may refuse writes, return
   * unknown outcomes, or halt. Acknowledged writes remain, and writes continue when there is space
   * again.
   */
  @Test
  void nothingIsLostWhenOthersTakeTheLastByteAndWritesGoOnWhenThereIsRoom() throws Exception {
    succeeded(client.createTable("deleted"));
    List<Integer> acknowledged = new ArrayList<>();
    Path filler = mountPoint.resolve("filler");
    Thread other =
        Thread.ofPlatform()
            .start(() -> {
              try {
                TimeUnit.MILLISECONDS.sleep(200);
                disk.fill(filler, Long.MAX_VALUE / 2);
              } catch (Exception failed) {
                throw new IllegalStateException(failed);
              }
            });
    int refused = 0;
    for (int number = 0; number < PUTS_MAX && refused < 20; number++) {
      Answer answer = client.put(TABLE, item(number));
      if (answer.status() == 200) {
        acknowledged.add(number);
      } else {
        assertTrue(answer.status() >= 500, answer::error);
        refused++;
      }
    }
    other.join();
    assertThere(acknowledged);
    Answer deleted = client.deleteTable("deleted");
    assertTrue(deleted.status() == 200 || deleted.status() == 503, deleted::error);
    Files.delete(filler);
    awaitWritable(1_000_000);
    acknowledged.add(1_000_000);
    if (deleted.status() == 503) {
      succeeded(client.deleteTable("deleted"));
    }
    assertTrue(client.settledTable("deleted").isEmpty());
    succeeded(client.createTable("another"));
    server.kill();
    client.close();
    startServer();
    assertThere(acknowledged);
    Map<String, Json.ObjectOf> items = client.scan(TABLE);
    assertTrue(items.size() >= acknowledged.size());
    items.forEach(
        (key, found) -> assertEquals(item(Integer.parseInt(key.substring("key".length()))), found));
    assertTrue(client.settledTable("another").isPresent());
    awaitWritable(1_000_001);
  }
}
