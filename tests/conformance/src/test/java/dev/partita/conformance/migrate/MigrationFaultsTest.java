package dev.partita.conformance.migrate;

import static dev.partita.conformance.migrate.Migrator.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.ApiClient;
import dev.partita.client.Endpoint;
import dev.partita.client.JsonTree;
import dev.partita.client.Service;
import dev.partita.conformance.Patience;
import dev.partita.conformance.Seeds;
import dev.partita.conformance.SmallDisk;
import dev.partita.testing.LoopbackServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a migration finds, refuses and survives. */
@Tag("slow")
class MigrationFaultsTest extends MigrationFixture {
  @Test
  void plantedDifferencesAreFoundAndRepairedBesideWrites() throws Exception {
    String table = filled("KEYS_ONLY", 200);
    source.enableExpiry(table);
    migrator.follow(options(table));
    assertContains(migrator.run(1, "start"), "another process is running");
    target.delete(table, "p150", 1);
    target.put(table, "surplus", 1, "");
    target.call(
        "UpdateItem",
        "{'TableName':'%s','Key':{"
            + Site.key("p151", 2)
            + "},'UpdateExpression':'ADD n :d',"
            + "'ExpressionAttributeValues':{':d':{'N':'0.1'}}}",
        table);
    try (RandomWrites _ = new RandomWrites(source, table, Seeds.next("planted"))) {
      migrator.run(4, "verify", "--wait=600");
    }
    Set<String> diverged = new HashSet<>();
    for (JsonTree line :
        JsonTree.parseAll(Files.readAllBytes(migrator.state.resolve("differences.jsonl")))) {
      if (line.get("State").is("diverged")) {
        diverged.add(line.get("Kind").text() + " " + line.get("Key").get("p").get("S").text());
      }
    }
    assertEquals(Set.of("missing p150", "surplus surplus", "changed p151"), diverged);
    assertContains(migrator.run(1, "finish", "--quiet-period=1"), "the tables differ");
    assertFalse(target.expires(table));
    assertContains(migrator.run(0, "verify", "--repair", "--wait=600"), "identical", "3 repaired");
    assertContains(Files.readString(migrator.state.resolve("replaced.jsonl")), "surplus", "567.7");
    migrator.terminate();
    migrator.run(0, "finish", "--quiet-period=1");
    source.assertEqual(table, target);
    assertTrue(target.expires(table));
    assertEquals(
        "KEYS_ONLY",
        target.describe(table).get("StreamSpecification").get("StreamViewType").text());
    assertContains(migrator.run(1, "verify", "--repair"), "the target may have newer items");
    assertContains(migrator.run(1, "finish", "--reverse"), "cannot flow back");
  }

  @Test
  void aGapInTheStreamStopsIt() throws Exception {
    String table = filled("NEW_IMAGE", 1);
    migrator.follow(options(table));
    migrator.kill();
    source.put(table, "lost", 1, "");
    source.control("shift-clock", "'By':'25h'");
    try {
      Patience.await("the record expires", () -> !hasRecords(table));
      assertContains(migrator.run(1, "start"), "has a gap", "start a new one");
      assertContains(migrator.run(1, "status"), "failed", "has a gap");
      assertContains(migrator.run(1, "finish"), "has a gap");
    } finally {
      source.control("reset", "");
    }
  }

  private static boolean hasRecords(String table) {
    ApiClient streams =
        new ApiClient(
            new Endpoint(source.address(), "us-east-1", Optional.empty()),
            Service.STREAMS,
            Patience.MAX);
    Map<String, Object> request =
        new HashMap<>(Map.of("StreamArn", source.describe(table).get("LatestStreamArn")));
    try {
      JsonTree stream = streams.call("DescribeStream", new JsonTree(request).json());
      for (JsonTree shard : stream.get("StreamDescription").get("Shards").elements()) {
        request.putAll(
            Map.of("ShardId", shard.get("ShardId"), "ShardIteratorType", "TRIM_HORIZON"));
        JsonTree iterator = streams.call("GetShardIterator", new JsonTree(request).json());
        if (!streams.call("GetRecords", iterator.json()).get("Records").elements().isEmpty()) {
          return true;
        }
      }
      return false;
    } catch (IOException trimmedMeanwhile) {
      return true;
    }
  }

  @Test
  void aReplacedStreamOrTableStopsIt() throws Exception {
    String table = filled("NEW_IMAGE", 1);
    migrator.follow(options(table));
    migrator.kill();
    assertContains(migrator.run(1, "start", Migrator.between(target, source)), "is not the one");
    assertContains(migrator.run(1, "start", "Other"), "holds a migration with the tables");
    Path checkpoint = migrator.state.resolve("forward/table-0/stream.checkpoint");
    byte[] positions = Files.readAllBytes(checkpoint);
    Files.write(checkpoint, Arrays.copyOf(positions, positions.length / 2));
    assertContains(migrator.run(1, "start"), "stream.checkpoint is damaged", "start a new one");
    Files.write(checkpoint, positions);
    for (String stream : List.of("false", "true,'StreamViewType':'NEW_IMAGE'")) {
      source.call(
          "UpdateTable",
          "{'TableName':'%s','StreamSpecification':{'StreamEnabled':" + stream + "}}",
          table);
      source.awaitActive(table);
    }
    assertContains(migrator.run(1, "start"), "was disabled or replaced", "start a new one");
  }

  @Test
  void aRefusedItemStopsItUntilTheSourceIsCorrected() throws Exception {
    String table = filled("NEW_AND_OLD_IMAGES", 1);
    target.create(
        table,
        ",{'AttributeName':'x','AttributeType':'N'}",
        ",'BillingMode':'PAY_PER_REQUEST','GlobalSecondaryIndexes':[{'IndexName':'byX','KeySchema':"
            + "[{'AttributeName':'x','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}}]");
    source.put(table, "copied", 1, ",'x':{'S':'text'}");
    assertContains(migrator.run(1, "start", options(table)), "refused the item", "copied");
    source.delete(table, "copied", 1);
    source.put(table, "replayed", 1, ",'x':{'S':'text'}");
    assertContains(migrator.run(1, "start"), "refused the item", "replayed");
    source.put(table, "replayed", 1, ",'x':{'N':'1'}");
    migrator.follow();
    migrator.awaitCurrent("LagMillis");
    source.assertEqual(table, target);
  }

  @Test
  void aFullDiskStopsItAndLosesNothing() throws Exception {
    String table = filled("NEW_IMAGE", 1);
    try (SmallDisk disk = SmallDisk.mount(Files.createDirectory(directory.resolve("disk")), 1)) {
      migrator = new Migrator(directory, disk.directory().resolve("state"));
      migrator.follow(options(table));
      for (int s = 0; s < 4; s++) {
        source.put(table, "large", s, ",'v':{'S':'" + "x".repeat(400_000) + "'}");
      }
      assertContains(migrator.awaitExit(1), "No space left", "make room");
      assertEquals(1, migrator.run("status").exitCode());
      assertTrue(disk.resize(16 << 20));
      migrator.run(0, "finish", "--quiet-period=1");
      source.assertEqual(table, target);
    }
  }

  @Test
  void aServerThatWeDidNotWriteCanBeTheSource() throws Exception {
    Assumptions.assumeTrue(
        LoopbackServer.find("moto_server").isPresent(), "moto_server is not on the PATH");
    try (LoopbackServer server = LoopbackServer.moto(directory)) {
      Site moto = new Site(server.endpoint());
      String table = moto.create("NEW_AND_OLD_IMAGES");
      moto.fill(table, 20);
      migrator.follow(Migrator.between(moto, target, table));
      moto.put(table, "new", 1, ",'b':{'B':'AAEC/w=='}");
      migrator.awaitCurrent("LagMillis");
      migrator.kill();
      moto.put(table, "p1", 1, ",'v':{'N':'1.50'}");
      moto.delete(table, "p2", 2);
      migrator.run(0, "finish", "--quiet-period=1");
      assertEquals(moto.items(table).keySet(), target.items(table).keySet());
      assertContains(target.items(table).get("p1/1").toString(), "v={N=1.5}");
      assertEquals(moto.items(table).get("new/1"), target.items(table).get("new/1"));
    }
  }
}
