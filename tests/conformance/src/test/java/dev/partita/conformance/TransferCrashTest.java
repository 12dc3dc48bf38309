package dev.partita.conformance;

import static dev.partita.conformance.TransferFixture.outcome;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.client.JsonTree;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Jobs continue from their checkpoints, without lost or double-counted records. */
@Tag("slow")
class TransferCrashTest {
  private static final int OBJECTS = 250;
  private static final int RECORDS = 40;

  @TempDir private Path directory;

  @Test
  void importsAndExportsContinueAfterAKill() throws Exception {
    Set<JsonTree> expected;
    String imported;
    String exported;
    try (Server server = start()) {
      TransferFixture jobs = TransferFixture.of(server, directory);
      expected = writeInput(jobs);
      imported = jobs.start(TransferFixture.importOf("copy", "in/"));
      Patience.await("a checkpoint", () -> jobs.describeImport(imported).processedItemCount() > 0);
      server.kill();
    }
    Path data;
    try (Server server = start()) {
      TransferFixture jobs = TransferFixture.of(server, directory);
      assertEquals("COMPLETED 10000 10000 0", outcome(jobs.awaitImport(imported)));
      exported = jobs.start(TransferFixture.exportOf(jobs.withRecovery("copy")).clientToken("t"));
      data = jobs.bucket().resolve("copy/AWSDynamoDB/" + exported.replaceAll(".*/", "") + "/data");
      Patience.await("two data files", () -> fileCount(data) >= 2);
      server.kill();
    }
    try (Server server = start()) {
      TransferFixture jobs = TransferFixture.of(server, directory);
      assertEquals(exported, jobs.start(TransferFixture.exportOf("copy").clientToken("t")));
      for (String line : jobs.exported(jobs.awaitExport(exported))) {
        assertTrue(expected.remove(TransferFixture.json(line).get("Item")), line);
      }
      assertEquals(0, expected.size());
      assertEquals(
          Files.readAllLines(data.resolveSibling("manifest-files.json")).size(), fileCount(data));
    }
  }

  private Server start() throws IOException {
    return Server.of(
        ServerProcess.startPooled(directory.resolve("data"), TransferFixture.options(directory)));
  }

  private static int fileCount(Path folder) {
    String[] names = folder.toFile().list((_, name) -> name.endsWith(".gz"));
    return names == null ? 0 : names.length;
  }

  private static Set<JsonTree> writeInput(TransferFixture jobs) throws IOException {
    Random random = new Random(1);
    Set<JsonTree> items = new HashSet<>();
    byte[] noise = new byte[3000];
    for (int object = 0; object < OBJECTS; object++) {
      StringBuilder text = new StringBuilder();
      for (int record = 0; record < RECORDS; record++) {
        random.nextBytes(noise);
        String item =
            "{'p':{'S':'%d'},'b':{'B':'%s'}}"
                .formatted(items.size(), Base64.getEncoder().encodeToString(noise));
        items.add(TransferFixture.json(item));
        text.append("{'Item':").append(item).append('}');
      }
      jobs.write("in/" + object, text.toString());
    }
    return items;
  }

  private static int metadataLeader(ServerCluster cluster) {
    int[] leader = {-1};
    try (RawClient raw = new RawClient(cluster.nodes().getFirst().address())) {
      Patience.await(
          "the metadata group has a leader",
          () -> {
            for (JsonTree group :
                TransferFixture.json(raw.getFromAdmin("status").text()).get("Groups").elements()) {
              if (group.get("Group").text().equals("0")) {
                leader[0] = List.of("node0", "node1", "node2").indexOf(group.get("Leader").text());
              }
            }
            return leader[0] >= 0;
          });
    }
    return leader[0];
  }

  @Test
  void jobsContinueOnTheNextLeader() throws Exception {
    try (ServerCluster cluster =
        ServerCluster.start(3, directory, TransferFixture.options(directory))) {
      int leader = metadataLeader(cluster);
      URI survivor = cluster.nodes().get((leader + 1) % 3).address();
      try (DynamoDbClient sdk = SdkClients.asShipped(survivor);
          RawClient raw = RawClient.ofCluster(survivor)) {
        TransferFixture jobs = new TransferFixture(sdk, raw, directory.resolve("store/lake"));
        jobs.write("seed", TransferFixture.records(-10, 0));
        assertEquals(
            "COMPLETED 10 10 0", outcome(jobs.run(TransferFixture.importOf("shop", "seed"))));
        jobs.withRecovery("shop");
        jobs.write("shop/in", "{'Item':{}}" + TransferFixture.records(0, 3000));
        String bulk = jobs.startBulk(TransferFixture.bulkOf("shop"));
        jobs.awaitBulkProgress(bulk);
        cluster.kill(leader);
        Patience.await("a new leader", () -> raw.post("ListBulkOperations", "{}").status() == 200);
        assertEquals("COMPLETED_WITH_ERRORS 3001 1", outcome(jobs.awaitBulk(bulk)));
        assertEquals(3010, jobs.exported(jobs.run(TransferFixture.exportOf("shop"))).size());
      }
    }
  }
}
