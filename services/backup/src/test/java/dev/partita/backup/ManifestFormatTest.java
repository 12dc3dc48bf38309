package dev.partita.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.backup.archive.ArchiveFiles;
import dev.partita.backup.archive.Manifest;
import dev.partita.backup.archive.ProgressFile;
import dev.partita.backup.archive.ProgressReader;
import dev.partita.backup.job.RecordJson;
import dev.partita.backup.store.MemoryStore;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestFormatTest {
  @Test
  void aFormat6BuildThatSharesTheBucketCanReadAManifest(@TempDir Path store) throws Exception {
    try (MemoryBackups backups = new MemoryBackups(store)) {
      Manifest backup = backups.service.archiver().backUp(backups.table(), "daily");
      backups.drain();
      String database = backups.service.databases().ownId();
      ArchiveFiles files = new ArchiveFiles(backups.service.stores().archive(), backup.id() + "0");
      String key = files.writeManifest(backup, 1);
      String[] lines = Files.readString(store.resolve("archive").resolve(key)).split("\n", -1);

      assertFalse(lines[1].contains("details"), lines[1]);
      assertFalse(lines[1].contains("skews"), lines[1]);
      assertEquals("[]", lines[3]);
      assertTrue(lines[2].contains(database), lines[2]);
      // As format 6 reads it: everything after the header.
      byte[] json = (lines[1] + "\n" + lines[2] + "\n" + lines[3]).getBytes(StandardCharsets.UTF_8);
      assertNull(RecordJson.read(json, Manifest.class).table().details());
      assertEquals(
          database,
          backups
              .service
              .archives()
              .files(backup.id())
              .readManifest()
              .table()
              .details()
              .database());
    }
  }

  @Test
  void progressAppliesOnlyToItsManifestAndItsDamageIsReported(@TempDir Path directory)
      throws Exception {
    Manifest backup;
    try (MemoryBackups backups = new MemoryBackups(directory)) {
      backup = backups.service.archiver().backUp(backups.table(), "daily");
    }
    Manifest open =
        new Manifest(
            backup.id(),
            Manifest.Kind.RECOVERY,
            "window",
            Manifest.State.OPEN,
            backup.table(),
            1,
            backup.timeline().closeAt(5));
    MemoryStore store = new MemoryStore();
    ArchiveFiles files = new ArchiveFiles(store, open.id());
    String database = open.table().details().database();
    ProgressFile.Entry entry = new ProgressFile.Entry(files.writeManifest(open, 1), 9, List.of());
    new ProgressFile(store, database).write(Map.of(open.id(), entry));
    assertEquals(9, files.readManifest().timeline().closed());

    files.writeManifest(open, 2);
    assertEquals(5, files.readManifest().timeline().closed());

    store.objects.put("progress/" + database, new byte[3]);
    List<String> problems = new ArrayList<>();
    assertEquals(5, files.readManifest(new ProgressReader(problems::add)).timeline().closed());
    assertTrue(problems.getFirst().contains("progress/" + database + " is corrupt"));
  }
}
