package dev.partita.conformance.regions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.encryption.KeyFile;
import dev.partita.conformance.CommandRun;
import dev.partita.server.BackupSettings;
import dev.partita.server.setting.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disaster recovery from a bucket whose databases have different keys. */
@Tag("slow")
class SharedBucketKeysTest {
  private static final String US = "us-east-1";

  @TempDir Path objects;
  @TempDir Path keys;

  private TestRegions start(@Nullable Path key) {
    return TestRegions.start(
        builder ->
            builder
                .set(Settings.ARCHIVE_KEY_FILE, Optional.ofNullable(key))
                .backup(new BackupSettings(objects.toString(), "archive", "", 1 << 30)),
        US);
  }

  private static String backup(TestRegions server, int exitCode, String words) throws Exception {
    CommandRun run =
        CommandRun.of(("backup " + words + " --endpoint " + server.endpoint(US)).split(" ", -1));
    assertEquals(exitCode, run.exitCode(), run.output());
    return run.output();
  }

  private static void archive(TestRegions server, String table) throws Exception {
    ReplicatedTable.regional(server, table, US, "").put(US, "key", table);
    backup(server, 0, "create " + table);
  }

  @Test
  void onlyTheUnreadableArchivesOfTheChosenDatabaseFailItsRecovery() throws Exception {
    Path own = keys.resolve("own");
    Path foreign = keys.resolve("foreign");
    String ownKey = KeyFile.create(own);
    String foreignKey = KeyFile.create(foreign);
    try (TestRegions lost = start(own);
        TestRegions other = start(foreign);
        TestRegions rebuilt = start(own)) {
      archive(lost, "orders");
      String id = TestRegions.parse(lost.get(US, "backup/list")).at("/Databases/0/Id").asText();
      String restore = "restore --all --database " + id;
      archive(other, "tests");

      assertTrue(backup(rebuilt, 1, "restore --all").contains("has 2 databases"));
      assertFalse(backup(rebuilt, 0, restore).contains(foreignKey));
      assertEquals(List.of("orders"), rebuilt.client(US).listTables().tableNames());
      assertEquals(Map.of("key", "orders"), new ReplicatedTable(rebuilt, "orders").items(US));

      try (TestRegions keyless = start(null)) {
        List<String> lines = backup(keyless, 1, restore).lines().toList();
        assertEquals(2, lines.size(), lines::toString);
        String cause = " needs key " + ownKey + ", but archive-key-file is not set";
        lines.forEach(line -> assertTrue(line.endsWith(cause), line));
        assertFalse(backup(keyless, 1, "verify").contains("has no archives"));
      }

      // The master key does not tell whose an archive is.
      Path lostKeys = Files.copy(own, keys.resolve("earlier"));
      Files.write(own, Files.readAllBytes(foreign));
      backup(lost, 0, "reset-key");
      backup(lost, 0, "create orders");
      try (TestRegions stale = start(lostKeys)) {
        String output = backup(stale, 1, restore + " --dry-run --accept-omissions");
        assertTrue(output.matches("(?s).*manifests/\\S+ needs key " + foreignKey + ".*"), output);
      }
    }
  }
}
