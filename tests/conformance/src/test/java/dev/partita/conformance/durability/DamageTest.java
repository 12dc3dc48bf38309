package dev.partita.conformance.durability;

import static dev.partita.conformance.durability.TableClient.succeeded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.base.Formats;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.RawClient;
import dev.partita.conformance.RawClient.Answer;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.WriteAheadLogs;
import dev.partita.testing.Directories;
import dev.partita.testing.FreePorts;
import dev.partita.testing.reference.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Damages files of a stopped server. Damaged data must be reported and never returned. */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "damages the files of one process")
@Tag("slow")
class DamageTest {
  private static final String TABLE = "damaged";
  private static final String SOUND_TABLE = "sound";
  private static final String[] ONE_GROUP = {"--replication-groups", "1"};
  private static final int ITEMS = 300;
  private static final int FLIPS_PER_LOG = 3;

  /** A block of 8 KiB contains at most this many of these items. */
  private static final int BLOCK_ITEMS_MAX = 60;

  /** More than the number of new data files that triggers a compaction. */
  private static final int STARTS = 9;

  private final long seed = Seeds.next("damage");

  /** The data directory of a killed server. Each test damages a copy. */
  @TempDir static Path original;

  @TempDir Path directory;

  @BeforeAll
  static void writeAndKill() {
    try (ServerProcess server = ServerProcess.start(original, ONE_GROUP);
        TableClient client = new TableClient(server.address())) {
      succeeded(client.createTable(TABLE));
      for (int number = 0; number < ITEMS; number++) {
        succeeded(client.put(TABLE, "key" + number, number + 1));
      }
      succeeded(client.createTable(SOUND_TABLE));
      succeeded(client.put(SOUND_TABLE, "key", 1));
      server.kill();
    }
  }

  @BeforeEach
  void copyOriginal() throws IOException {
    Directories.copy(original, data());
  }

  private Path data() {
    return directory.resolve("data");
  }

  private ServerProcess start() {
    return ServerProcess.startPooled(data(), ONE_GROUP);
  }

  /** A kill would waste a pooled JVM. */
  private ServerProcess startToKill() {
    return ServerProcess.start(data(), ONE_GROUP);
  }

  /** The single line that a refused start prints. */
  private String refusal() {
    try (ServerProcess server = ServerProcess.launch(data())) {
      assertFalse(server.awaitReady());
      assertEquals(1, server.awaitExit());
      assertEquals(1, server.output().size(), () -> String.join("\n", server.output()));
      return server.output().getFirst();
    }
  }

  private static void flipBit(Path file, int position, int bit) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[position] ^= (byte) (1 << bit);
    Files.write(file, bytes);
  }

  @Test
  void anyBitInTheMiddleOfTheLogStopsTheStart() throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    Path log = WriteAheadLogs.largest(data());
    byte[] sound = Files.readAllBytes(log);
    for (int flip = 0; flip < FLIPS_PER_LOG; flip++) {
      // The last item takes less than a twentieth of the records.
      int position = random.nextInt((int) (WriteAheadLogs.recordBytes(log) * 0.9));
      flipBit(log, position, random.nextInt(8));
      String line = refusal();
      assertTrue(line.contains("damaged file " + log + " at byte "), line);
      int named = Integer.parseInt(line.replaceAll(".* at byte ([0-9]+).*", "$1"));
      assertTrue(named <= position, () -> line + ", flipped at " + position);
      Files.write(log, sound);
    }
    try (ServerProcess server = start();
        TableClient client = new TableClient(server.address())) {
      assertEquals(ITEMS, client.scan(TABLE).size(), "the log as it was is accepted");
    }
  }

  /**
   * The data file with the items, which a start creates from the log. It contains the name of its
   * column family.
   */
  private Path itemsFile() throws IOException {
    try (ServerProcess server = startToKill()) {
      server.kill();
    }
    try (Stream<Path> files = Files.walk(data())) {
      return files
          .filter(path -> path.toString().endsWith(".sst") && holds(path, "nameitems"))
          .max(Comparator.comparingLong(path -> path.toFile().length()))
          .orElseThrow();
    }
  }

  private static boolean holds(Path file, String text) {
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1).contains(text);
    } catch (IOException gone) {
      throw new UncheckedIOException(gone);
    }
  }

  /** Also after so many starts that the new files should be compacted. */
  @Test
  void aDamagedDataFileRefusesWhatItHeldAndNothingElse() throws IOException, InterruptedException {
    Path file = itemsFile();
    SplittableRandom random = new SplittableRandom(seed);
    // The items of the first table come first. If the index at the end were damaged, nothing in the
    // file could be read.
    int position = random.nextInt((int) Files.size(file) / 4);
    flipBit(file, position, random.nextInt(8));
    Set<String> refused = Set.of();
    for (int version = ITEMS + 1; version <= ITEMS + STARTS; version++) {
      try (ServerProcess server = startToKill();
          TableClient client = new TableClient(server.address())) {
        Set<String> nowRefused = readOrRefused(client);
        assertTrue(!nowRefused.isEmpty() && nowRefused.size() < ITEMS / 4, nowRefused::toString);
        assertTrue(refused.isEmpty() || refused.equals(nowRefused), "others are refused now");
        refused = nowRefused;
        for (String key : refused) {
          assertRefused(client.put(TABLE, key, 1));
        }
        succeeded(client.put(TABLE, "more" + version, version));
        succeeded(client.put(SOUND_TABLE, "key" + version, version));
        assertEquals(1 + version - ITEMS, client.scan(SOUND_TABLE).size());
        if (version == ITEMS + STARTS) {
          awaitOutput(server, "damaged file " + file + " at byte ");
          String endpoint = "http://127.0.0.1:" + server.address().getPort();
          String status = CommandRun.of("admin", "status", "--endpoint", endpoint).output();
          assertTrue(status.contains("\"DamagedFiles\" : 1"), status);
        }
        server.kill();
      }
    }
  }

  /** The keys whose reads are refused. All returned items must be correct. */
  private static Set<String> readOrRefused(TableClient client) {
    Set<String> refused = new HashSet<>();
    for (int number = 0; number < ITEMS; number++) {
      Answer answer = client.get(TABLE, "key" + number);
      if (answer.status() == 200) {
        assertEquals(
            VersionedItem.json("key" + number, number + 1),
            TableClient.object(answer.json(), "Item"));
      } else {
        assertRefused(answer);
        refused.add("key" + number);
      }
    }
    return refused;
  }

  private static void assertRefused(Answer answer) {
    assertEquals(500, answer.status(), answer.text());
    assertTrue(answer.text().contains("damaged: items of table " + TABLE), answer.text());
  }

  private static void awaitOutput(ServerProcess server, String text) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    while (server.output().stream().filter(line -> line.contains(text)).count() != 1) {
      assertTrue(System.nanoTime() < deadline, () -> text + " in " + server.output());
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  /** Damages one byte of a data file, of the log, or of RocksDB's own record of them. */
  @Test
  void salvageGetsOutAllButWhatOneDamagedByteTakes() throws IOException, InterruptedException {
    if (new SplittableRandom(seed).nextBoolean()) {
      itemsFile(); // otherwise all data is in the log
    }
    SplittableRandom random = new SplittableRandom(seed);
    List<Path> files;
    try (Stream<Path> entries = Files.list(data().resolve("groups/1/1"))) {
      files =
          entries
              .filter(path -> path.getFileName().toString().matches(".*(sst|log)|MANIFEST-.*"))
              .filter(path -> path.toFile().length() > 0)
              .sorted()
              .toList();
    }
    Path file = files.get(random.nextInt(files.size()));
    flipBit(file, random.nextInt((int) Files.size(file)), random.nextInt(8));
    Map<Path, Long> before = checksums();
    Path salvaged = directory.resolve("salvaged");
    CommandRun run = salvage(salvaged, 0, "--accept-omissions");
    assertEquals(before, checksums(), "salvage changed the damaged directory");
    try (ServerProcess server = ServerProcess.startPooled(salvaged);
        TableClient client = new TableClient(server.address())) {
      for (String table : List.of(TABLE, SOUND_TABLE)) {
        client.awaitIndexes(table);
      }
      Map<String, Json.ObjectOf> items = client.scan(TABLE);
      items.forEach((key, item) ->
          assertEquals(
              VersionedItem.json(key, Integer.parseInt(key.substring("key".length())) + 1), item));
      String message = file + " " + run.output();
      assertTrue(items.size() > ITEMS - BLOCK_ITEMS_MAX, message);
      assertTrue(
          items.size() == ITEMS
              || !run.output().contains("\"LostRangeCount\" : 0")
              || !run.output().contains("\"LostWrites\" : 0"),
          message);
      assertTrue(items.size() == ITEMS || run.output().contains("left out: "), message);
      assertEquals("", client.indexProblem());
      succeeded(client.put(TABLE, "new", 1));
    }
  }

  private CommandRun salvage(Path target, int exitCode, String... options)
      throws IOException, InterruptedException {
    Stream<String> words = Stream.of("admin", "salvage", "--data=" + data(), "--to=" + target);
    CommandRun run = CommandRun.of(Stream.concat(words, Stream.of(options)).toArray(String[]::new));
    assertEquals(exitCode, run.exitCode(), run.output());
    return run;
  }

  private Map<Path, Long> checksums() throws IOException {
    Map<Path, Long> checksums = new HashMap<>();
    try (Stream<Path> files = Files.walk(data())) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.endsWith("LOCK")) {
          CRC32C checksum = new CRC32C();
          checksum.update(Files.readAllBytes(file));
          checksums.put(file, checksum.getValue());
        }
      }
    }
    return checksums;
  }

  /** Then their names are lost, but not their items. */
  @Test
  void tablesWhoseRecordIsLostComeBackUnderANewName() throws IOException, InterruptedException {
    try (Stream<Path> files = Files.list(data().resolve("groups/0/1"))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".log")).toList()) {
        byte[] bytes = Files.readAllBytes(file);
        for (int position = 0; position < bytes.length; position += 10) {
          bytes[position] ^= 1;
        }
        Files.write(file, bytes);
      }
    }
    assertTrue(refusal().contains("partita admin salvage"), "the refused start says what to do");
    CommandRun run = salvage(directory.resolve("salvaged"), 1);
    assertTrue(run.output().contains("replication groups [0] are missing"), run.output());
    assertTrue(run.output().contains("the name of a table is lost"), run.output());
    try (ServerProcess server = ServerProcess.startPooled(directory.resolve("salvaged"));
        TableClient client = new TableClient(server.address())) {
      assertEquals(ITEMS, client.scan("salvaged-table-1").size());
      assertEquals("", client.indexProblem());
    }
  }

  @Test
  void aMissingCurrentIsNamed() throws IOException {
    for (String name : List.of("groups/1/CURRENT", "groups/0/CURRENT", "groups/1/1/CURRENT")) {
      Path current = data().resolve(name);
      byte[] content = Files.readAllBytes(current);
      Files.delete(current);
      String line = refusal();
      assertTrue(line.contains(current.toString()), line);
      assertFalse(Files.exists(current), "nothing was made anew");
      Files.write(current, content);
    }
    start().close();
  }

  @Test
  void aMissingStoreWithOnlyTheStreamOfADeletedTableStopsTheStart() throws IOException {
    Directories.empty(data());
    try (ServerProcess server = start();
        RawClient client = new RawClient(server.address())) {
      String table =
          """
          {'TableName':'gone','BillingMode':'PAY_PER_REQUEST',
           'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],
           'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],
           'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}
          """;
      String name = "{'TableName':'gone'}";
      assertEquals(200, client.post("CreateTable", table).status());
      Patience.await("it can be deleted", () -> client.post("DeleteTable", name).status() == 200);
      Patience.await("it is deleted", () -> client.post("DescribeTable", name).status() == 400);
      assertEquals(0, server.stop());
    }
    Directories.delete(data().resolve("groups/1"));
    String line = refusal();
    assertTrue(line.contains("groups/1: the store is missing"), line);
  }

  @Test
  void aMissingStoreOrLogStopsTheStartUntilItIsRestored() throws IOException {
    Path aside = directory.resolve("aside");
    for (String name : List.of("groups/0", "groups/1", "groups/0/1", "groups/1/1")) {
      Path lost = data().resolve(name);
      Files.move(lost, aside);
      Files.createDirectory(lost);
      String line = refusal();
      assertTrue(line.contains(name.substring(0, "groups/0".length()) + ": the store"), line);
      Files.delete(lost); // Fails if the start created anything in it.
      Files.move(aside, lost);
    }
    Path log = WriteAheadLogs.largest(data());
    Files.move(log, aside);
    assertTrue(refusal().contains("write-ahead log is missing"));
    Files.move(aside, log);
    try (ServerProcess server = start();
        TableClient client = new TableClient(server.address())) {
      assertEquals(ITEMS, client.scan(TABLE).size());
    }
  }

  @Test
  void adoptionAndSalvageReportADeletedLog() throws IOException, InterruptedException {
    itemsFile();
    try (var logs = Files.newDirectoryStream(data().resolve("groups/1/1"), "*.log")) {
      Files.delete(logs.iterator().next());
    }
    Path configuration =
        Files.writeString(
            directory.resolve("node.conf"),
            "data: "
                + data()
                + "\ncluster: shop\nnode: a\nnodes: a=127.0.0.1:"
                + FreePorts.first(2));
    CommandRun adoption = CommandRun.of("cluster", "adopt", "--config=" + configuration);
    assertEquals(1, adoption.exitCode(), adoption.output());
    assertTrue(adoption.output().contains("write-ahead log is missing"), adoption.output());
    String report = salvage(directory.resolve("salvaged"), 1).output();
    assertTrue(report.contains("\"LostWrites\" : 1"), report);
  }

  @Test
  void aNewerFormatIsRefused() throws IOException {
    Path version = data().resolve("VERSION");
    int newest = Formats.CURRENT.newest();
    String line = "partita-data-directory format=" + (newest + 1) + " version=7.5.1";
    CRC32C checksum = new CRC32C();
    checksum.update(line.getBytes(StandardCharsets.UTF_8));
    Files.writeString(
        version, "%s\ncrc32c=%08x\n".formatted(line, checksum.getValue()).toLowerCase(Locale.ROOT));
    String refusal = refusal();
    String formats = "has format %d, and this version reads %d".formatted(newest + 1, newest);
    assertTrue(refusal.contains(formats), refusal);
    assertTrue(refusal.contains("use Partita 7.5.1"), refusal);
    Files.writeString(version, line + "\n");
    assertTrue(refusal().contains("damaged file " + version), "without its checksum");
  }
}
