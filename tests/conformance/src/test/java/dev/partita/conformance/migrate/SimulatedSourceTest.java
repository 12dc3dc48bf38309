package dev.partita.conformance.migrate;

import static dev.partita.conformance.migrate.Migrator.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.conformance.migrate.SimulatedMigration.Command;
import dev.partita.migrate.control.Job;
import dev.partita.migrate.state.Pace;
import dev.partita.migrate.state.Selection;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrations from {@link SimulatedAws}. They mostly wait, so those of one test run at once. */
@Tag("slow")
class SimulatedSourceTest {
  private static final int AT_ONCE = 10;
  private static final String EXPORT = "s3://lake/raw";
  private static final List<String> VIEW_TYPES =
      List.of("NEW_IMAGE", "NEW_AND_OLD_IMAGES", "KEYS_ONLY", "OLD_IMAGE");

  private static ServerProcess server;
  private static Site target;

  @TempDir Path directory;

  @FunctionalInterface
  private interface Case {
    void run(SimulatedMigration migration) throws Exception;
  }

  private record Setup(long seed, String viewType, boolean isFaulty, Case body) {
    Setup(String viewType, Case body) {
      this(1, viewType, false, body);
    }
  }

  @BeforeAll
  static void startServer(@TempDir Path data) {
    server = ServerProcess.startPooled(data.resolve("target"));
    target = new Site(server.address());
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  private void runAll(Map<String, Setup> cases) throws InterruptedException {
    Map<String, Future<?>> ends = new LinkedHashMap<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE)) {
      cases.forEach((name, setup) -> ends.put(name, threads.submit(() -> run(name, setup))));
    }
    List<Throwable> failures = new ArrayList<>();
    for (Map.Entry<String, Future<?>> end : ends.entrySet()) {
      try {
        end.getValue().get();
      } catch (ExecutionException failed) {
        failures.add(
            new AssertionError(end.getKey() + ": " + failed.getCause(), failed.getCause()));
      }
    }
    if (!failures.isEmpty()) {
      AssertionError all = new AssertionError(failures.size() + " of " + cases.size() + " failed");
      failures.forEach(all::addSuppressed);
      throw all;
    }
  }

  private Void run(String name, Setup setup) throws Exception {
    SimulatedAws aws = new SimulatedAws(setup.seed, setup.viewType, setup.isFaulty);
    try (var migration = new SimulatedMigration(aws, target, directory.resolve(name))) {
      long start = System.nanoTime();
      setup.body.run(migration);
      System.out.printf("%s: %d ms%n", name, (System.nanoTime() - start) / 1_000_000);
      if (target.describe(migration.table).isThere()) {
        target.call("DeleteTable", "{'TableName':'%s'}", migration.table);
      }
    }
    return null;
  }

  /** {@code -Dpartita.rounds=100} runs that many seeds. */
  @Test
  void bothSidesEndEqualAfterKillsInEveryPhase() throws Exception {
    long first = Seeds.next("SimulatedSourceTest");
    Map<String, Setup> cases = new LinkedHashMap<>();
    for (long next = first; next < first + Integer.getInteger("partita.rounds", 3); next++) {
      long seed = next;
      String viewType = VIEW_TYPES.get(Math.floorMod(seed, VIEW_TYPES.size()));
      cases.put("seed-" + seed, new Setup(seed, viewType, true, each -> migrate(each, seed)));
    }
    runAll(cases);
  }

  private static void migrate(SimulatedMigration migration, long seed) {
    SimulatedAws aws = migration.aws;
    Random random = new Random(seed * 7_919);
    aws.isWritten = true;
    copy(migration, random, seed % 3 == 0);
    Command following = migration.follow();
    // The second absence trims positions that the first has left behind.
    for (Duration absence : List.of(Duration.ofHours(1), Duration.ofMinutes(23 * 60 + 30))) {
      following.await(migration::isSpoolCurrent).kill();
      aws.pass(absence);
      migration.start().killAt("GetRecords", 1 + random.nextInt(40));
      following = migration.start();
    }
    following.await(migration::isSpoolCurrent).kill();
    migration.perform(Job.verify(false, 600)).killAt("Scan", 1 + random.nextInt(6));
    aws.act(() -> {
      for (int second = 0; second < 30; second++) {
        aws.table.putExpiring("session" + second, 0, second);
      }
      aws.isWritten = false;
    });
    migration.perform(Job.finish(true, 1)).killAt("DescribeTable", 1 + random.nextInt(4));
    Command reversed =
        migration.perform(Job.finish(true, 1)).await(() -> migration.log().contains("reversed"));
    migration.assertEqual();
    assertTrue(target.expires(migration.table));
    for (int write = 0; write < 20; write++) {
      target.call(
          "UpdateItem",
          "{'TableName':'%s','Key':{"
              + Site.key("p" + write % 5 * 5, random.nextInt(3))
              + "},'UpdateExpression':'REMOVE v SET echoed = :v',"
              + "'ExpressionAttributeValues':{':v':{'N':'%d'}}}",
          migration.table,
          write);
      target.delete(migration.table, "p" + (1 + random.nextInt(4)), random.nextInt(3));
      if (write == 10) {
        reversed.kill();
      }
    }
    migration.start().killAt("BatchWriteItem", 1);
    migration.perform(Job.finish(false, 1)).expect(0);
    migration.assertEqual();
  }

  private static void copy(SimulatedMigration migration, Random random, boolean exports) {
    SimulatedAws aws = migration.aws;
    aws.hasRecovery = exports;
    migration.selection = Selection.LIVE.from(exports ? EXPORT : "");
    migration.start().killAt(random.nextBoolean() ? "DescribeStream" : "GetShardIterator", 2);
    if (!exports) {
      migration.start().killAt("Scan", 2 + random.nextInt(5));
      return;
    }
    Command waiting = migration.start().await(() -> isWaitingForExport(migration));
    waiting.kill();
    aws.pass(Duration.ofMinutes(2));
    Command resumed = migration.start().await(() -> isWaitingForExport(migration));
    resumed.killAt(
        "ExportTableToPointInTime", 1, () -> aws.passBeforeExport(Duration.ofMinutes(2)));
    migration.start().killAt("GET", 2 + random.nextInt(3));
    assertEquals(1, aws.exports.count());
  }

  private static boolean isWaitingForExport(SimulatedMigration migration) {
    return migration
            .stored("forward/table-0/export.json")
            .get("NotBeforeMillis")
            .number()
            .longValue()
        > migration.aws.wallMillis();
  }

  @Test
  void singleBehaviours() throws Exception {
    Map<String, Setup> cases = new LinkedHashMap<>();
    cases.put("plan", new Setup("NEW_IMAGE", SimulatedSourceTest::thePlanTellsAll));
    cases.put("delete", new Setup("NEW_IMAGE", SimulatedSourceTest::aWritersDeleteBlocksFinish));
    cases.put("old", new Setup("OLD_IMAGE", SimulatedSourceTest::aWritersDeleteBlocksFinish));
    cases.put("rehearsal", new Setup("NEW_IMAGE", SimulatedSourceTest::aRehearsalChangesNothing));
    cases.put("empty", new Setup("NEW_IMAGE", SimulatedSourceTest::emptyPagesHideNoChange));
    cases.put("trim", new Setup("NEW_IMAGE", SimulatedSourceTest::onlyUnreadRecordsMakeAGap));
    cases.put("export", new Setup("NEW_IMAGE", SimulatedSourceTest::anExportReplacesTheScan));
    cases.put("damage", new Setup("NEW_IMAGE", SimulatedSourceTest::aDamagedExportIsRefused));
    cases.put("once", new Setup("NEW_IMAGE", SimulatedSourceTest::aSingleCopyHasEarlierWrites));
    cases.put("behind", new Setup("NEW_IMAGE", SimulatedSourceTest::anUndecidedRehearsalBlocks));
    runAll(cases);
  }

  private static void thePlanTellsAll(SimulatedMigration migration) {
    assertContains(
        migration.plan().expect(0),
        "\"Action\":[\"kms:Decrypt\"],"
            + "\"Resource\":[\"arn:aws:kms:us-east-1:111122223333:key/own\"]",
        "also stop the writers in eu-west-1",
        "unless disabled: the Lambda function " + SimulatedAws.FUNCTION,
        "unless disabled: the Kinesis destination " + SimulatedAws.KINESIS,
        "the replica in eu-west-1",
        "lambda:ListEventSourceMappings");
    migration.selection = Selection.LIVE.from("s3://absent");
    assertContains(
        migration.plan().expect(1),
        "needs point-in-time recovery",
        "NoSuchBucket",
        "dynamodb:ExportTableToPointInTime",
        "arn:aws:s3:::absent/AWSDynamoDB/*");
    migration.selection = Selection.LIVE;
    migration.pace = new Pace(1, 0, 1);
    String large = ",'v':{'S':'" + "x".repeat(400_000) + "'}";
    migration.aws.act(() -> migration.aws.table.put(SimulatedTable.item("large", 1, large)));
    migration.aws.act(() -> migration.aws.table.put(SimulatedTable.item("large", 2, large)));
    migration.start().await(() -> migration.stored("status.json").json().contains("--read-units"));
  }

  private static void aWritersDeleteBlocksFinish(SimulatedMigration migration) {
    SimulatedAws aws = migration.aws;
    migration.follow();
    Command finish = migration.perform(Job.finish(false, 3_600));
    finish.await(() -> migration.log().contains("that the writers have stopped"));
    aws.act(() -> aws.table.delete(SimulatedTable.item("p1", 1, "")));
    assertContains(finish.expect(1), "is still being written");
    aws.hasExpiry = false;
    assertContains(
        migration.perform(Job.finish(false, 1)).expect(0), "e was disabled in the source");
    migration.assertEqual();
  }

  private static void aRehearsalChangesNothing(SimulatedMigration migration) {
    migration.follow();
    migration.aws.isWritten = true;
    target.put(migration.table, "surplus", 1, "");
    assertContains(
        migration.perform(Job.rehearse(true, 10)).expect(1),
        "would block: the tables differ",
        "writes meanwhile",
        SimulatedAws.FUNCTION);
    target.delete(migration.table, "surplus", 1);
    assertContains(
        migration.perform(Job.rehearse(true, 10)).expect(0),
        "the cut-over would take about",
        "nothing would block finish");
    assertFalse(target.expires(migration.table));
    assertFalse(target.describe(migration.table).get("LatestStreamArn").isThere());
    assertTrue(migration.stored("migration.json").get("Reversed").is("false"));
  }

  private static void anUndecidedRehearsalBlocks(SimulatedMigration migration) {
    migration.follow();
    target.put(migration.table, "surplus", 1, "");
    migration.aws.at("Scan", 1, () -> migration.aws.isHurried = true);
    assertContains(
        migration.perform(Job.rehearse(false, 10)).expect(1),
        "would block: the replay fell behind");
  }

  /** There are more empty pages than any estimate allows for. */
  private static void emptyPagesHideNoChange(SimulatedMigration migration) {
    SimulatedAws aws = migration.aws;
    migration.follow().kill();
    aws.act(() -> {
      aws.table.stream.emptyPages = 1_700;
      aws.table.put(SimulatedTable.item("hidden", 1, ""));
    });
    migration.follow();
    assertContains(migration.perform(Job.finish(false, 1)).expect(1), "not finished");
    migration.perform(Job.verify(false, 600)).expect(0);
    migration.assertEqual();
  }

  private static void onlyUnreadRecordsMakeAGap(SimulatedMigration migration) {
    SimulatedAws aws = migration.aws;
    migration.follow().kill();
    aws.pass(Duration.ofMinutes(23 * 60 + 40));
    aws.act(aws.table::writeAtRandom);
    migration.start().await(migration::isSpoolCurrent).kill();
    aws.act(() -> assertTrue(aws.table.stream.refusedPositions > 0));
    aws.act(aws.table::writeAtRandom);
    aws.pass(Duration.ofMinutes(24 * 60 + 1));
    assertContains(migration.start().expect(1), "has a gap");
  }

  private static void anExportReplacesTheScan(SimulatedMigration migration) {
    SimulatedAws aws = migration.aws;
    aws.hasRecovery = true;
    aws.act(() -> {
      aws.exports.fails = true;
      aws.table.put(SimulatedTable.item("just before the spool", 1, ""));
    });
    migration.selection = Selection.LIVE.from(EXPORT);
    Command first = migration.start().await(() -> isWaitingForExport(migration));
    int probes = aws.calls("Scan");
    aws.passBeforeExport(Duration.ofMinutes(2));
    assertContains(first.expect(1), "failed: S3AccessDenied");
    migration.follow();
    migration.assertEqual();
    assertEquals(probes, aws.calls("Scan"));
  }

  private static Command exportOnce(SimulatedMigration migration) throws IOException {
    migration.aws.hasRecovery = true;
    migration.selection = Selection.ofCopy(Selection.WHOLE, List.of(), List.of(), "").from(EXPORT);
    Command copy = migration.start().await(() -> isWaitingForExport(migration));
    long due =
        migration.stored("forward/table-0/export.json").get("NotBeforeMillis").number().longValue();
    migration.aws.passBeforeExport(Duration.ofMillis(due - migration.aws.wallMillis()));
    return copy;
  }

  private static void aSingleCopyHasEarlierWrites(SimulatedMigration migration) throws IOException {
    SimulatedAws aws = migration.aws;
    aws.act(() -> aws.table.put(SimulatedTable.item("just before the start", 1, "")));
    exportOnce(migration).expect(0);
    migration.assertEqual();
  }

  private static void aDamagedExportIsRefused(SimulatedMigration migration) throws IOException {
    SimulatedAws aws = migration.aws;
    Runnable flip =
        () ->
            aws.exports.objects.forEach((key, bytes) -> {
              if (key.endsWith("file1.json.gz")) {
                bytes[12] ^= 1;
              }
            });
    aws.at("DescribeExport", 1, flip);
    assertContains(exportOnce(migration).expect(1), "file1.json.gz does not match its checksum");
    aws.act(flip);
    Map<String, byte[]> intact = new LinkedHashMap<>();
    aws.act(() -> {
      intact.putAll(aws.exports.objects);
      aws.exports.objects.keySet().removeIf(key -> key.endsWith("file1.json.gz"));
    });
    assertContains(migration.start().expect(1), "file1.json.gz is missing", "start a new one");
    aws.act(() -> aws.exports.objects.putAll(intact));
    migration.start().expect(0);
    migration.assertEqual();
  }
}
