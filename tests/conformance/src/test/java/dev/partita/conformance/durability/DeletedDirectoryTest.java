package dev.partita.conformance.durability;

import static dev.partita.conformance.durability.TableClient.succeeded;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.conformance.ServerProcess;
import dev.partita.testing.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Removes the data directory of a running server, whose open files still accept writes. */
@DisabledIfSystemProperty(
    named = "partita.cluster",
    matches = "\\d+",
    disabledReason = "deletes the directory of one process")
@Tag("slow")
class DeletedDirectoryTest {
  private static final String TABLE = "gone";
  private static final int HALTED = 70;

  @TempDir Path temporary;

  private Path data() {
    return temporary.resolve("data");
  }

  /** Something that happens to the directory. */
  private interface Accident {
    void happen() throws IOException;
  }

  private void assertHaltsAfter(Accident accident) throws IOException {
    try (ServerProcess server = ServerProcess.start(data());
        TableClient client = new TableClient(server.address())) {
      succeeded(client.createTable(TABLE));
      succeeded(client.put(TABLE, "key", 1));
      accident.happen();
      assertEquals(HALTED, server.awaitExit());
      List<String> lines = server.output().stream().filter(line -> line.contains("halt")).toList();
      assertEquals(1, lines.size(), () -> String.join("\n", server.output()));
      assertTrue(lines.getFirst().contains("the data directory was removed: "), lines::getFirst);
    }
  }

  @Test
  void aServerWhoseDirectoryIsDeletedHalts() throws IOException {
    assertHaltsAfter(() -> Directories.delete(data()));
  }

  @Test
  void aServerWhoseDirectoryIsReplacedHalts() throws IOException {
    Path aside = temporary.resolve("aside");
    assertHaltsAfter(() -> {
      Files.move(data(), aside);
      try (ServerProcess other = ServerProcess.start(data())) {
        assertTrue(other.isAlive());
      }
    });
    Directories.delete(data());
    Files.move(aside, data());
    try (ServerProcess server = ServerProcess.start(data());
        TableClient client = new TableClient(server.address())) {
      assertEquals(1, client.scan(TABLE).size(), "nothing was lost");
    }
  }
}
