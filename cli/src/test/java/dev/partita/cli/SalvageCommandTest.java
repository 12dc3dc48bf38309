package dev.partita.cli;

import static dev.partita.cli.BackupServer.EU;
import static dev.partita.cli.BackupServer.US;
import static dev.partita.cli.BackupServer.assertContains;
import static dev.partita.cli.BackupServer.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.partita.backup.encryption.KeyFile;
import dev.partita.server.NodeConfiguration;
import dev.partita.server.setting.Settings;
import dev.partita.storage.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Salvage brings everything along, or names what it leaves out. */
class SalvageCommandTest {
  @TempDir Path directory;

  private NodeConfiguration.Builder in(String data) {
    return NodeConfiguration.builder().dataDirectory(directory.resolve(data));
  }

  private String salvage(int exitCode, String data, String target, String... more) {
    Stream<String> words =
        Stream.of(
            "admin",
            "salvage",
            "--data=" + directory.resolve(data),
            "--to=" + directory.resolve(target));
    return BackupServer.run(exitCode, Stream.concat(words, Stream.of(more)).toArray(String[]::new));
  }

  /** Returns a data file of the backup. */
  private Path backUp(NodeConfiguration.Builder configuration) throws IOException {
    try (BackupServer server = new BackupServer(configuration)) {
      server.create(US, "orders");
      server.backup(0, "create orders");
    }
    try (Stream<Path> files = Files.walk(directory.resolve("old/objects/partita-archive/data"))) {
      return files.filter(Files::isRegularFile).findFirst().orElseThrow();
    }
  }

  @Test
  void backupsAndRecoveryOfAllRegionsSurviveTheOldDirectory() throws Exception {
    String backup;
    try (BackupServer server = new BackupServer(in("old"), US, EU)) {
      server.create(US, "orders");
      server.create(EU, "stock");
      server.enableRecovery(US, "orders");
      await(() -> server.backup(0, "list").matches("(?s).*RECOVERY +AVAILABLE.*"));
      backup = server.backup(0, "create stock --region " + EU).lines().toList().getLast();
    }
    salvage(0, "old", "new");
    salvage(0, "old/regions/" + EU, "alone");
    Directories.deleteTree(directory.resolve("old"));
    try (BackupServer server = new BackupServer(in("new"), US, EU)) {
      assertEquals(List.of("stock"), server.tables(EU));
      assertContains(server.backup(0, "verify"), "orders: intact", "stock: intact");
      server.backup(0, "restore --to copy --region " + EU + " " + backup);
      server.call(US, "PutItem", "{'TableName':'orders','Item':{'p':{'S':'later'}}}");
      await(() -> server.backup(0, "list").matches("(?s).*RECOVERY +AVAILABLE +2 .*"));
    }
    try (BackupServer server = new BackupServer(in("alone").region(EU))) {
      assertContains(server.backup(0, "verify --region " + EU), "stock: intact");
    }
  }

  @Test
  void aDamagedOrMissingArchiveIsNamed() throws Exception {
    Path file = backUp(in("old"));
    byte[] content = Files.readAllBytes(file);
    content[content.length / 2] ^= 1;
    Files.write(file, content);
    assertContains(salvage(1, "old", "corrupt"), "left out: ", "table orders", "is corrupt");
    Files.delete(file);
    assertContains(salvage(1, "old", "missing"), "table orders", "is missing");
    Files.createSymbolicLink(file, directory.resolve("nowhere"));
    assertContains(salvage(1, "old", "unreadable"), "left out: file " + file);
    Directories.deleteTree(directory.resolve("old/objects"));
    assertContains(salvage(1, "old", "storeless"), "table orders", "object-store");
    assertContains(salvage(0, "old", "accepted", "--accept-omissions"), "left out: ");
  }

  @Test
  void anEncryptedArchiveIsCheckedForMissingFiles() throws Exception {
    Path key = directory.resolve("key");
    KeyFile.create(key);
    Path file = backUp(in("old").set(Settings.ARCHIVE_KEY_FILE, Optional.of(key)));
    assertContains(salvage(0, "old", "new"), "partita backup verify");
    Files.delete(file);
    assertContains(salvage(1, "old", "missing"), "is missing");
  }

  @Test
  void theStoreComesFromEveryDirectory() throws Exception {
    backUp(in("old"));
    Path export = directory.resolve("copy/objects/lake/export");
    try (Stream<Path> files = Files.walk(directory.resolve("old"))) {
      for (Path file : files.toList()) {
        Files.copy(
            file, directory.resolve("copy").resolve(directory.resolve("old").relativize(file)));
      }
    }
    Directories.deleteTree(directory.resolve("copy/objects"));
    Files.createDirectories(export.getParent());
    Files.writeString(export, "items");
    salvage(0, "copy", "new", "--data=" + directory.resolve("old"));
    assertEquals("items", Files.readString(directory.resolve("new/objects/lake/export")));
  }

  @Test
  void theRecordsOfAStreamAreNamed() throws Exception {
    try (BackupServer server = new BackupServer(in("old"))) {
      server.create(US, "orders");
      server.call(
          US,
          "UpdateTable",
          "{'TableName':'orders','StreamSpecification':"
              + "{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}");
    }
    assertContains(salvage(1, "old", "new"), "left out: the stream of table orders");
  }

  @Test
  void theIdentitiesOfAnOpenServerAreNamed() throws Exception {
    try (BackupServer server = new BackupServer(in("old"))) {
      BackupServer.run(0, "iam", "users", "create", "ada", "--endpoint=" + server.address());
    }
    assertContains(salvage(1, "old", "new"), "left out: users, roles");
  }
}
