package dev.partita.migrate.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.migrate.control.Status;
import dev.partita.migrate.remote.ScanProgress;
import dev.partita.migrate.spool.Spool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The state directory of a released version, killed while its target was down. */
class StoredMigrationTest {
  @Test
  void format1Opens(@TempDir Path root) throws Exception {
    Path fixture = Path.of(getClass().getResource("/format-1").toURI());
    try (Stream<Path> files = Files.walk(fixture)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, root.resolve(fixture.relativize(file).toString()));
      }
    }
    StateDirectory directory = new StateDirectory(root);
    MigrationState state = directory.state().read();
    assertEquals("Orders", state.tables().getFirst().source());
    assertTrue(state.follows() && state.tables().getFirst().ownsStream());
    assertEquals("stopped", Status.read(directory, state, 0).state());
    Path table = directory.tables(false).resolve("table-0");
    ScanProgress copy = ScanProgress.open(table.resolve("copy.json"), true);
    assertTrue(copy.isDone());
    assertEquals(1, copy.items());
    try (Spool spool = new Spool(table.resolve("spool"))) {
      assertEquals(
          List.of("PUT {\"p\":{\"S\":\"spooled\"}}", "DELETE {\"p\":{\"S\":\"copied\"}}"),
          spool.read(1 << 20).entries().stream()
              .map(entry -> entry.kind() + " " + new String(entry.key(), UTF_8))
              .toList());
    }
  }
}
