package dev.partita.conformance;

import static dev.partita.conformance.Values.item;
import static dev.partita.conformance.Values.number;
import static dev.partita.conformance.Values.string;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.BackupInUseException;
import software.amazon.awssdk.services.dynamodb.model.BackupStatus;
import software.amazon.awssdk.services.dynamodb.model.BackupTypeFilter;
import software.amazon.awssdk.services.dynamodb.model.InvalidRestoreTimeException;
import software.amazon.awssdk.services.dynamodb.model.TableStatus;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** Backups and recovery under splits, moves, kills, outages of the store and corrupt files. */
@Tag("slow")
class BackupFaultsTest {
  @TempDir Path directory;
  private Path store;
  private Server server;
  private Backups backups;
  private String table;

  @BeforeEach
  void start() throws IOException {
    store = Files.createDirectory(directory.resolve("store"));
    launch();
    table = Tables.withGlobalIndex(server.sdk());
  }

  private void launch() {
    server =
        Server.of(
            ServerProcess.startPooled(
                directory.resolve("data"),
                "--test-controls",
                "--replication-groups",
                "4",
                "--object-store",
                store.toString(),
                "--change-backlog-max",
                "2M"));
    backups = new Backups(server.sdk());
  }

  private void restart() {
    server.kill();
    server.close();
    launch();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private void control(String name) {
    new Admin(server).control(name, "'TableName':'" + table + "'");
  }

  private PartitionMover mover() {
    return PartitionMover.of(server, 4);
  }

  private void unmountStore() throws IOException {
    Files.move(store, directory.resolve("away"));
  }

  private void mountStore() throws IOException {
    Files.move(directory.resolve("away"), store);
  }

  private boolean logged(String text) {
    return server.process().output().stream().anyMatch(line -> line.contains(text));
  }

  private List<Path> dataFiles() {
    try (Stream<Path> files = Files.walk(store.resolve("partita-archive"))) {
      return files
          .filter(file ->
              store.relativize(file).toString().contains("/data/") && Files.isRegularFile(file))
          .toList();
    } catch (IOException | UncheckedIOException deletedMeanwhile) {
      Patience.pause();
      return dataFiles();
    }
  }

  @Tag("long")
  @Test
  void aDelayedScanIsExactThroughSplitsMovesAndKills() throws IOException {
    Random random = new Random(1);
    for (int key = 0; key < 100; key++) {
      backups.put(table, "k" + key, Backups.noise(random, key < 10 ? 100 : 400_000));
    }
    var expected = backups.items(table);
    // A missing folder would fail the request; this file only blocks its uploads.
    Path obstacle =
        Files.createFile(Files.createDirectory(store.resolve("partita-archive")).resolve("data"));
    String arn = backups.create(table);
    backups.put(table, "k0", "overwritten");
    server.sdk().deleteItem(r -> r.tableName(table).key(item("p", string("k1"))));
    control("split-partitions");
    backups.put(table, "k0", "again");
    backups.put(table, "k50", "shrunk");
    mover().start(table);
    backups.put(table, "added", "later");
    String target = backups.startRestore(arn);
    restart();
    assertEquals(BackupStatus.CREATING, backups.status(arn));
    assertEquals(
        TableStatus.CREATING,
        server.sdk().describeTable(r -> r.tableName(target)).table().tableStatus());
    assertThrows(
        BackupInUseException.class, () -> server.sdk().deleteBackup(r -> r.backupArn(arn)));
    Files.delete(obstacle);
    Patience.await(
        "the load has begun",
        () -> server.sdk().describeTable(r -> r.tableName(target)).table().itemCount() > 50);
    restart();
    assertTrue(expected.equals(backups.items(target)));

    Path file = dataFiles().getFirst();
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
    Tables.awaitGone(server.sdk(), backups.startRestore(arn));
    Patience.await(
        "the file is named",
        () -> logged(store.resolve("partita-archive").relativize(file) + " is corrupt"));
    server.sdk().deleteBackup(r -> r.backupArn(arn));
    Patience.await("the files are deleted", () -> dataFiles().isEmpty());
  }

  @Test
  void anOutageLeavesAReportedGapAndRecoveryResumes() throws IOException {
    backups.enableRecovery(table, 1);
    backups.put(table, "k", "before");
    var before = backups.items(table);
    Instant early = Backups.moment();
    backups.awaitArchived(table, early);
    unmountStore();
    Random random = new Random(1);
    Instant lost = Backups.moment();
    // Twice the limit of the backlog.
    for (int write = 0; write < 200; write++) {
      backups.put(table, "k", Backups.noise(random, 20_000));
    }
    // The change log of a table with an index is trimmed only after many changes, of any size.
    Patience.await(
        "the gap is reported",
        () -> {
          for (int write = 0; write < 50; write++) {
            backups.put(table, "k", Backups.noise(random, 20));
          }
          return logged("has a gap");
        });
    backups.put(table, "k", "after");
    mountStore();
    backups.awaitArchived(table, Backups.moment());
    assertTrue(
        assertThrows(InvalidRestoreTimeException.class, () -> backups.startRestore(table, lost))
            .getMessage()
            .contains("gap"));
    assertEquals(before, backups.items(backups.startRestore(table, early)));
    assertEquals(backups.items(table), backups.items(backups.startRestore(table, null)));
  }

  @Test
  void aRunningServerDeletesStrayFilesAndReplacesALostBase() throws IOException {
    backups.put(table, "k", "in the base");
    backups.enableRecovery(table, 1);
    backups.items(backups.startRestore(table, null));
    Path base = dataFiles().getFirst();
    Path stray = Files.move(base, base.resolveSibling("999"));
    new Admin(server).control("shift-clock", "'By':'11m'");
    Patience.await("the loss is reported", () -> logged("has a gap") && logged("is missing"));
    assertFalse(Files.exists(stray));
    Patience.await(
        "the gap is counted",
        () -> new Admin(server).get("metrics").text().contains("partita_backup_gaps_total 1\n"));
    backups.awaitArchived(table, Backups.moment().plusSeconds(11 * 60));
    assertEquals(backups.items(table), backups.items(backups.startRestore(table, null)));
  }

  @Test
  void oldDataExpiresAndTheWindowStaysRestorable() {
    backups.put(table, "k", "first");
    backups.enableRecovery(table, 1);
    Instant start = Backups.moment();
    backups.put(table, "k", "second");
    backups.items(backups.startRestore(table, null));
    Patience.await("the base and a change are stored", () -> dataFiles().size() >= 2);
    List<Path> old = dataFiles();
    Admin admin = new Admin(server);
    Patience.await(
        "the first files have expired",
        () -> {
          admin.control("shift-clock", "'By':'25h'");
          backups.items(backups.startRestore(table, null));
          return old.stream().noneMatch(Files::exists);
        });
    assertThrows(InvalidRestoreTimeException.class, () -> backups.startRestore(table, start));
    assertEquals(
        backups.items(table),
        backups.items(
            backups.startRestore(
                table, backups.window(table).earliestRestorableDateTime().plusSeconds(3_600))));
    server.sdk().deleteTable(r -> r.tableName(table));
    Tables.awaitGone(server.sdk(), table);
    Patience.pause();
    admin.control("shift-clock", "'By':'841h'");
    Patience.await(
        "the system backup has expired",
        () ->
            dataFiles().isEmpty()
                && server
                    .sdk()
                    .listBackups(r -> r.backupType(BackupTypeFilter.ALL))
                    .backupSummaries()
                    .isEmpty());
  }

  @Test
  void aDatabaseThatLostWritesKeepsTheArchivedOnes() throws IOException {
    backups.enableRecovery(table, 1);
    backups.put(table, "k", "kept");
    backups.items(backups.startRestore(table, null));
    server.kill();
    Path data = directory.resolve("data");
    Path old = directory.resolve("old");
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(file, old.resolve(data.relativize(file)));
      }
    }
    server.close();
    launch();
    backups.put(table, "k", "lost");
    var lost = backups.items(table);
    Instant time = Backups.moment();
    backups.items(backups.startRestore(table, null));
    backups.awaitArchived(table, time);
    server.kill();
    server.close();
    Files.move(data, directory.resolve("new"));
    Files.move(old, data);
    Files.delete(data.resolve("ORIGIN"));
    launch();
    Patience.await("the gap is reported", () -> logged("has a gap"));
    backups.awaitArchived(table, Backups.moment());
    assertEquals(lost, backups.items(backups.startRestore(table, time)));
    assertEquals(backups.items(table), backups.items(backups.startRestore(table, null)));
  }

  /** Adds 1 to each of 12 items, which lie in several groups. */
  private void increment() {
    server
        .sdk()
        .transactWriteItems(r ->
            r.transactItems(
                IntStream.range(0, 12)
                    .mapToObj(key ->
                        TransactWriteItem.builder()
                            .update(u ->
                                u.tableName(table)
                                    .key(item("p", string("k" + key)))
                                    .updateExpression("SET g = :g ADD n :one")
                                    .expressionAttributeValues(
                                        item(":one", number(1), ":g", string("all"))))
                            .build())
                    .toList()));
  }

  private void assertWhole(String restored) {
    var items = backups.items(restored);
    assertEquals(12, items.size());
    assertEquals(1, items.stream().map(each -> each.get("n")).distinct().count(), items::toString);
  }

  @Test
  void transactionsAreRestoredWholeThroughMovesAndSplits() {
    increment();
    backups.enableRecovery(table, 1);
    AtomicBoolean stop = new AtomicBoolean();
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> {
          while (!stop.get()) {
            increment();
          }
        });
    List<Instant> times = new ArrayList<>();
    try {
      for (int round = 0; round < 20; round++) {
        mover().start(table);
        times.add(Backups.moment());
        // Each restore uploads a run, so this also causes compactions.
        assertWhole(
            round % 5 == 0
                ? backups.startRestore(backups.create(table))
                : backups.startRestore(table, null));
        if (round == 10) {
          mover().await();
          control("split-partitions");
        }
      }
    } finally {
      stop.set(true);
    }
    writer.join();
    mover().await();
    backups.awaitArchived(table, times.getLast());
    times.stream()
        .map(time -> backups.startRestore(table, time))
        .toList()
        .forEach(this::assertWhole);
    assertTrue(
        new Admin(server)
            .post("check-index", "{}")
            .json()
            .member("Consistent")
            .orElseThrow()
            .print()
            .equals("true"));

    control("hold-transactions");
    CompletableFuture<Void> held = CompletableFuture.runAsync(this::increment);
    Patience.await(
        "the transaction is prepared",
        () ->
            server
                .raw()
                .post(
                    "DeleteItem",
                    "{'TableName':'"
                        + table
                        + "','Key':{'p':{'S':'k0'}},"
                        + "'ConditionExpression':'attribute_not_exists(p)'}")
                .errorType()
                .equals("TransactionConflictException"));
    Instant prepared = Backups.moment();
    assertWhole(backups.startRestore(table, null));
    assertTrue(backups.window(table).latestRestorableDateTime().isBefore(prepared));
    control("release-transactions");
    held.join();
    backups.awaitArchived(table, Backups.moment());
  }
}
