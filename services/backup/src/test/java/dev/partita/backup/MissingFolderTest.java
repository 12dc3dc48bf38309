package dev.partita.backup;

import static dev.partita.backup.MemoryBackups.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.store.ObjectStore;
import dev.partita.protocol.WireResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingFolderTest {
  @AutoClose private MemoryBackups backups;
  private Path folder;

  @BeforeEach
  void backUpAndUnmount(@TempDir Path store) throws Exception {
    backups = new MemoryBackups(store);
    assertEquals(200, createBackup().status());
    await(() -> backups.service.archives().records().list(each -> each.owner() != 0).isEmpty());
    folder = store.resolve("archive");
    Files.move(folder, store.resolve("away"));
  }

  private WireResponse createBackup() {
    return backups.send("CreateBackup", "{'TableName':'orders','BackupName':'nightly'}");
  }

  @Test
  void aBackupIsRefusedUntilTheFolderExists() throws Exception {
    WireResponse refused = createBackup();
    String body = new String(refused.body(), StandardCharsets.UTF_8);
    assertEquals(400, refused.status(), body);
    assertTrue(body.contains(folder + " is missing"), body);
    assertFalse(Files.exists(folder));
    assertEquals(1, backups.service.archives().list(_ -> true).size());

    Files.createDirectory(folder);
    assertEquals(200, createBackup().status());
  }

  @Test
  void aNodeThatStartsWithoutTheFolderNeitherCreatesItNorTakesItForEmpty() {
    try (BackupHost restarted = backups.newHost(backups.node.scheduler)) {
      ObjectStore archive = restarted.service().stores().archive();
      assertThrows(IOException.class, () -> archive.list("manifests/", null));
      assertThrows(IOException.class, () -> archive.put("a", new byte[1], 1));
      assertFalse(Files.exists(folder));
    }
  }
}
