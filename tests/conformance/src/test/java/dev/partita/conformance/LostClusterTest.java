package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.testing.Directories;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Most nodes of a cluster are lost, and all have crashed: one directory still has the items. */
@Tag("slow")
class LostClusterTest {
  private static final int ITEMS = 500;

  /** The last entry of each group's log that a node has applied. */
  private static List<String> entries(ServerProcess node) {
    URI metrics = node.address().resolve("/_partita/metrics");
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
          .body()
          .lines()
          .filter(line -> line.startsWith("partita_group_entry{"))
          .toList();
    } catch (IOException failed) {
      throw new IllegalStateException(failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(interrupted);
    }
  }

  @Test
  void oneDirectoryOfAClusterIsEnoughToGoOn(@TempDir Path directory) throws Exception {
    Path schema = directory.resolve("schema.json");
    Files.writeString(
        schema,
        """
        {"Table": {"TableName": "things", "BillingModeSummary": {"BillingMode": "PAY_PER_REQUEST"},
         "AttributeDefinitions": [{"AttributeName": "k", "AttributeType": "S"}],
         "KeySchema": [{"AttributeName": "k", "KeyType": "HASH"}]}}
        """);
    Path items = directory.resolve("items.jsonl");
    Files.writeString(
        items,
        IntStream.range(0, ITEMS)
            .mapToObj("{\"k\":{\"S\":\"%d\"}}\n"::formatted)
            .collect(Collectors.joining()));
    try (ServerCluster cluster = ServerCluster.startSteady(3, directory)) {
      CommandRun imported =
          LocalCommand.run(
              cluster.nodes().getFirst().address(),
              "import",
              "things",
              items.toString(),
              "--schema",
              schema.toString());
      assertEquals(0, imported.exitCode(), imported.output());
      Patience.await(
          "all nodes have everything",
          () -> cluster.nodes().stream().map(LostClusterTest::entries).distinct().count() == 1);
      IntStream.range(0, 3).forEach(cluster::kill);
    }
    Path saved = directory.resolve("saved");
    CommandRun salvage =
        CommandRun.of(
            "admin",
            "salvage",
            "--data",
            directory.resolve("node2").toString(),
            "--to",
            saved.toString());
    assertEquals(0, salvage.exitCode(), salvage.output());
    assertTrue(salvage.output().contains("\"Remarks\" : [ ]"), salvage.output());
    try (ServerProcess server = ServerProcess.startPooled(saved)) {
      assertTrue(
          server.output().stream().anyMatch(line -> line.contains("1 table with 500 items")),
          server.output().toString());
    }
    assertFalse(salvage.output().contains("~partita"), salvage.output());
    checkMissingGroups(directory);
  }

  /** As in a larger cluster, no node has a replica of every group. */
  private static void checkMissingGroups(Path directory) throws Exception {
    Directories.delete(directory.resolve("node0/groups/1"));
    Directories.delete(directory.resolve("node0/groups/3"));
    Directories.delete(directory.resolve("node1/groups/2"));
    String first = "--data=" + directory.resolve("node0");
    CommandRun partial =
        LocalCommand.run(
            Map.of(), "admin", "salvage", first, "--to=" + directory.resolve("partial"));
    assertEquals(1, partial.exitCode(), partial.output());
    assertTrue(partial.output().contains("\"MissingGroups\" : [ 1, 3 ]"), partial.output());
    CommandRun merged =
        LocalCommand.run(
            Map.of(),
            "admin",
            "salvage",
            first,
            "--data=" + directory.resolve("node1"),
            "--to=" + directory.resolve("merged"));
    assertEquals(0, merged.exitCode(), merged.output());
    assertTrue(merged.output().contains("\"Items\" : " + ITEMS), merged.output());
  }
}
