package dev.partita.conformance.migrate;

import static dev.partita.conformance.migrate.Migrator.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import dev.partita.conformance.CommandRun;
import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.ServerProcess;
import dev.partita.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole migration and its reversal under random writes, with a kill in every phase. */
@Tag("slow")
class LiveMigrationTest {
  private static final String TABLE = "Orders";
  private static final String THROUGHPUT =
      "'ProvisionedThroughput':{'ReadCapacityUnits':2000,'WriteCapacityUnits':2000}";

  @TempDir Path directory;
  private final long seed = Seeds.ofCommit("LiveMigrationTest");
  private final Map<String, ServerProcess> servers = new HashMap<>();
  private final Map<String, Integer> ports = new HashMap<>();
  private Site source;
  private Site target;
  private Migrator migrator;

  private Site start(String name) {
    String port = "" + ports.computeIfAbsent(name, _ -> FreePorts.first(1));
    List<String> command = CommandRun.command();
    command.replaceAll(word -> word.startsWith("-Xmx") ? "-Xmx512m" : word);
    command.addAll(List.of("start", "--port", port, "--data", directory.resolve(name).toString()));
    command.addAll(
        List.of("--like-aws=seed:" + seed % 1_000, "--capacity=enforced", "--test-controls"));
    servers.put(name, ServerProcess.start(new ProcessBuilder(command)));
    return new Site(servers.get(name).address());
  }

  @BeforeEach
  void createTable() {
    migrator = new Migrator(directory);
    source = start("source");
    target = start("target");
    source.create(
        TABLE,
        ",{'AttributeName':'g','AttributeType':'S'}",
        ","
            + THROUGHPUT
            + ",'Tags':[{'Key':'team','Value':'shop'}],"
            + "'GlobalSecondaryIndexes':[{'IndexName':'byG',"
            + "'KeySchema':[{'AttributeName':'g','KeyType':'HASH'}],"
            + "'Projection':{'ProjectionType':'KEYS_ONLY'},"
            + THROUGHPUT
            + "}],'LocalSecondaryIndexes':[{'IndexName':'local',"
            + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'},"
            + "{'AttributeName':'g','KeyType':'RANGE'}],"
            + "'Projection':{'ProjectionType':'KEYS_ONLY'}}]");
    source.enableExpiry(TABLE);
    source.fill(TABLE, 200);
    // At one read unit per second, these keep the copy from ending.
    for (int item = 0; item < 16; item++) {
      source.put(TABLE, "heavy" + item, 1, ",'v':{'S':'" + "x".repeat(400_000) + "'}");
    }
  }

  @AfterEach
  void stop() {
    migrator.close();
    servers.values().forEach(ServerProcess::close);
  }

  @Test
  void bothSidesEndEqual() throws Exception {
    try (RandomWrites writes = new RandomWrites(source, TABLE, seed)) {
      copyForMoreThanADay(writes);
      followThroughOutages(writes);
      assertContains(migrator.run(1, "finish", "--quiet-period=60"), "still being written");
      assertFalse(target.expires(TABLE));
      CommandRun verified = migrator.run("verify", "--wait=600");
      assertTrue(Set.of(0, 3).contains(verified.exitCode()), verified.output());
    }
    cutOver();
    source.assertEqual(TABLE, target);
    assertTrue(target.expires(TABLE));
    JsonTree copy = target.describe(TABLE);
    assertEquals(
        "byG", copy.get("GlobalSecondaryIndexes").elements().getFirst().get("IndexName").text());
    assertEquals(
        "local", copy.get("LocalSecondaryIndexes").elements().getFirst().get("IndexName").text());
    assertEquals("2000", copy.get("ProvisionedThroughput").get("WriteCapacityUnits").text());
    assertContains(
        target
            .call("ListTagsOfResource", "{'ResourceArn':'%s'}", copy.get("TableArn").text())
            .json(),
        "shop");
    goBack();
    target.assertEqual(TABLE, source);
  }

  private void copyForMoreThanADay(RandomWrites writes) throws IOException {
    String[] options = Migrator.between(source, target, "--enable-stream", "--read-units=1", TABLE);
    migrator.launch("start", options);
    migrator.awaitOutput("enabled a NEW_IMAGE stream");
    migrator.kill();
    migrator.launch("start", options);
    migrator.awaitTable(table -> table.get("Items").number().signum() > 0);
    source.put(TABLE, "name", 1, ",'" + "n".repeat(65_000) + "':{'N':'1'}");
    source.put(TABLE, "large", 1, ",'v':{'S':'" + "\\u0001".repeat(409_000) + "'}");
    migrator.kill();
    assertContains(migrator.run(1, "status"), "stopped");
    source.control("split-partitions", "'TableName':'Orders'");
    writes.awaitMore(20);
    migrator.launch("start");
    for (int shift = 0; shift < 2; shift++) {
      migrator.awaitCurrent("SpoolLagMillis");
      source.control("shift-clock", "'By':'13h'");
    }
    migrator.awaitCurrent("SpoolLagMillis");
    assertContains(migrator.run(3, "verify"), "the copy is not complete");
    migrator.kill();
  }

  private void followThroughOutages(RandomWrites writes) throws IOException {
    migrator.follow("--read-share=100");
    migrator.kill();
    servers.get("target").kill();
    migrator.launch("start");
    migrator.awaitState("retrying");
    assertContains(migrator.run(3, "status"), "the target");
    migrator.awaitCurrent("SpoolLagMillis");
    start("target");
    source.control("roll-shards", "'TableName':'Orders'");
    writes.awaitMore(20);
    servers.get("source").kill();
    migrator.awaitTable(table -> table.get("Problem").text().matches("the (source|stream).*"));
    start("source");
    migrator.awaitCurrent("LagMillis");
  }

  private void cutOver() throws Exception {
    CompletableFuture<CommandRun> verify =
        CompletableFuture.supplyAsync(() -> migrator.run("verify", "--wait=600"));
    Patience.await(
        "a scan", () -> verify.isDone() || Files.exists(migrator.state.resolve("verify")));
    migrator.kill();
    assertNotEquals(4, verify.join().exitCode(), verify.join().output());
    migrator.launch("finish", "--reverse", "--quiet-period=1");
    migrator.awaitOutput("Orders: identical");
    migrator.kill();
    migrator.launch("finish", "--reverse", "--quiet-period=1");
    migrator.awaitOutput("reversed");
  }

  private void goBack() throws Exception {
    try (RandomWrites writes = new RandomWrites(target, TABLE, seed + 1)) {
      writes.awaitMore(50);
      migrator.kill();
      writes.awaitMore(50);
    }
    migrator.follow();
    assertContains(migrator.run(0, "finish", "--reverse"), "reversed already");
    assertContains(
        migrator.run(0, "finish", "--quiet-period=1"),
        "point the applications at " + source.address());
    migrator.awaitExit(0);
    assertContains(migrator.run(0, "status"), "finished");
  }
}
