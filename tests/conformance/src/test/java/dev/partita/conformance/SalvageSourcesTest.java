package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.testing.Directories;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Salvage chooses among the copies of a group in several directories. */
@Tag("slow")
class SalvageSourcesTest {
  @TempDir private Path directory;

  private CommandRun salvage(String first, String second) {
    return LocalCommand.run(
        Map.of(),
        "admin",
        "salvage",
        "--data=" + directory.resolve(first),
        "--data=" + directory.resolve(second),
        "--to=" + directory.resolve(first + second));
  }

  @Test
  void theMostRecentCopyOfTheSameDatabaseIsUsed() throws Exception {
    Path data = directory.resolve("new");
    String table;
    try (ServerProcess server = ServerProcess.startPooled(data);
        DynamoDbClient client = SdkClients.of(server.address())) {
      table = Tables.withPartitionKey(client);
      server.kill();
    }
    Directories.copy(data, directory.resolve("old"));
    try (ServerProcess server = ServerProcess.startPooled(data);
        DynamoDbClient client = SdkClients.of(server.address())) {
      client.putItem(put -> put.tableName(table).item(Map.of("p", Values.string("a"))));
      server.kill();
    }
    for (CommandRun run : List.of(salvage("old", "new"), salvage("new", "old"))) {
      assertEquals(0, run.exitCode(), run.output());
      assertTrue(run.output().contains("\"Items\" : 1"), run.output());
    }
    ServerProcess.startPooled(directory.resolve("other")).close();
    CommandRun mixed = salvage("new", "other");
    assertEquals(1, mixed.exitCode());
    assertTrue(mixed.output().contains("different databases"), mixed.output());
  }
}
