package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static software.amazon.awssdk.services.dynamodb.model.ScalarAttributeType.S;

import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.model.BackupSummary;
import software.amazon.awssdk.services.dynamodb.model.BackupTypeFilter;

/** {@code partita backup prune} on a folder that another database shares. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BackupPruneTest {
  private static final String SHARED = "orders";

  private Path archive;
  private Server server;
  private Backups backups;
  private List<String> foreign;
  private String table;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    Path store = Files.createDirectory(directory.resolve("store"));
    archive = store.resolve("partita-archive");
    launch(directory.resolve("other"));
    create(SHARED);
    foreign = backUp(2);
    server.close();
    launch(directory.resolve("data"));
    // Backups after the time of the command would be in its future.
    shiftClock("-400d");
  }

  private void launch(Path data) {
    String store = "--object-store=" + archive.getParent();
    server = Server.of(ServerProcess.startPooled(data, "--test-controls", store));
    backups = new Backups(server.sdk());
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @BeforeEach
  void createTable() {
    create(Tables.name());
  }

  private void create(String name) {
    table = name;
    server.sdk().createTable(Tables.request(name, S).build());
    Tables.awaitActive(server.sdk(), name);
    backups.put(name, "k", "v");
  }

  private void shiftClock(String by) {
    Patience.pause();
    new Admin(server).control("shift-clock", "'By':'" + by + "'");
    Patience.pause();
  }

  private List<String> backUp(int count) {
    List<String> arns = new ArrayList<>();
    while (arns.size() < count) {
      arns.add(backups.create(table));
      backups.awaitAvailable(arns.getLast());
    }
    return arns;
  }

  private String prune(int exitCode, String words) throws Exception {
    String line = "backup prune %s --endpoint %s".formatted(words, server.address());
    CommandRun run = CommandRun.of(line.split(" ", -1));
    assertEquals(exitCode, run.exitCode(), run.output());
    return run.output();
  }

  private List<String> listed(BackupTypeFilter type) {
    return server
        .sdk()
        .listBackups(r -> r.tableName(table).backupType(type))
        .backupSummaries()
        .stream()
        .map(BackupSummary::backupArn)
        .toList();
  }

  private void assertLeft(String... arns) {
    assertEquals(List.of(arns), listed(BackupTypeFilter.USER));
  }

  private static String id(String arn) {
    return arn.substring(arn.lastIndexOf('/') + 1);
  }

  private Path folder(String kind, String arn) {
    return archive.resolve(kind).resolve(id(arn));
  }

  private void assertStored(boolean expected, String arn) {
    assertEquals(expected, Files.exists(folder("manifests", arn)), arn);
    assertEquals(expected, Files.exists(folder("data", arn)), arn);
  }

  private static void assertRow(String output, String action, String arn, String reasons) {
    String row = "%s +%s +\\S+ +backup *%s".formatted(action, id(arn), reasons);
    assertTrue(output.lines().anyMatch(line -> line.matches(row)), row + "\n" + output);
  }

  @Test
  void explainsItsPlanAndThenFreesTheStoreEvenBesideAnotherRun() throws Exception {
    List<String> arns = new ArrayList<>();
    for (int day = 0; day < 4; day++) {
      shiftClock("2d");
      arns.addAll(backUp(1));
    }
    String policy = table + " --keep-last 1 --keep-daily 2 --time-zone Asia/Tokyo";
    String plan = prune(0, policy + " --dry-run");
    assertRow(plan, "delete", arns.get(1), "");
    assertRow(plan, "keep", arns.get(2), "daily 2");
    assertRow(plan, "keep", arns.get(3), "last 1, daily 1");
    assertTrue(plan.contains("+09:00") && plan.contains("would keep 2 and delete 2"), plan);
    for (String refused : List.of("", " --keep-last 0", " --keep-within 0d", " --all")) {
      prune(2, table + refused);
    }
    prune(1, "unknown --keep-last 1");
    assertEquals(arns, listed(BackupTypeFilter.USER));

    Callable<String> run = () -> prune(0, policy);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<String> each : threads.invokeAll(List.of(run, run))) {
        each.get();
      }
    }
    assertLeft(arns.get(2), arns.get(3));
    Patience.await("the folder is gone", () -> !Files.exists(folder("data", arns.get(1))));
    assertStored(false, arns.get(1));
    assertEquals(backups.items(table), backups.items(backups.startRestore(arns.get(2))));
  }

  @Test
  void sparesEarlierTablesSystemBackupsRecoveryAndOtherDatabases() throws Exception {
    create(SHARED);
    backups.enableRecovery(table, 1);
    List<String> earlier = backUp(2);
    server.sdk().deleteTable(r -> r.tableName(table));
    Tables.awaitGone(server.sdk(), table);
    create(SHARED);
    backups.enableRecovery(table, 1);
    List<String> later = backUp(2);

    prune(0, table + " --keep-last 1");
    assertLeft(earlier.getLast(), later.getLast());
    foreign.forEach(arn -> assertStored(true, arn));
    String system = listed(BackupTypeFilter.SYSTEM).getFirst();
    assertEquals(backups.items(table), backups.items(backups.startRestore(system)));
    assertEquals(backups.items(table), backups.items(backups.startRestore(table, null)));
  }

  @Test
  void damagedAndFutureBackupsDisplaceNoGoodOne() throws Exception {
    List<String> arns = backUp(5);
    shiftClock("1000d");
    String future = backUp(1).getFirst();
    shiftClock("-1000d");
    try (Stream<Path> files = Files.walk(folder("data", arns.get(4)))) {
      Path file = files.filter(Files::isRegularFile).findAny().orElseThrow();
      byte[] content = Files.readAllBytes(file);
      content[content.length / 2] ^= 1;
      Files.write(file, content);
    }
    Directories.deleteTree(folder("data", arns.get(3)));
    Directories.deleteTree(folder("manifests", arns.get(2)));

    assertRow(prune(1, table + " --keep-last 1 --quick --dry-run"), "keep", arns.get(4), "last 1");
    String output = prune(1, table + " --keep-last 1");
    arns.subList(2, 5).forEach(arn -> assertRow(output, "keep", arn, "DAMAGED"));
    assertRow(output, "keep", future, "dated in the future");
    assertLeft(arns.get(1), arns.get(2), arns.get(3), arns.get(4), future);
  }

  @Test
  void deletesNothingIfTheListingFails() throws Exception {
    List<String> arns = backUp(3);
    Path link = Files.createSymbolicLink(folder("data", arns.get(1)).resolve("link"), archive);
    assertTrue(prune(1, "--all --keep-last 1").contains("symbolic link"));
    assertEquals(arns, listed(BackupTypeFilter.USER));
    Files.delete(link);
  }
}
