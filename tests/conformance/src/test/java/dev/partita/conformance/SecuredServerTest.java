package dev.partita.conformance;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** The shortest paths through TLS, the audit log and encrypted backups. */
class SecuredServerTest {
  @TempDir private Path directory;

  /** Splits at spaces. An @ stands for the directory. */
  private String[] words(String line) {
    return Stream.of(line.split(" ", -1))
        .map(word -> word.replace("@", directory.toString()))
        .toArray(String[]::new);
  }

  private void run(String line) throws Exception {
    CommandRun run = CommandRun.of(words(line));
    assertEquals(0, run.exitCode(), run.output());
  }

  private ServerProcess start(String options) {
    return ServerProcess.startPooled(directory.resolve("data"), words(options));
  }

  private static String read(Path file) {
    return assertDoesNotThrow(() -> Files.readString(file, ISO_8859_1));
  }

  @Test
  void aSignedRequestOverTlsIsAudited() throws Exception {
    run("cert authority shop --directory=@");
    run("cert server 127.0.0.1 --directory=@");
    try (ServerProcess server =
        start(
            "--auth=required --audit-log=@/audit --tls-cert=@/server.pem --tls-key=@/server.key")) {
      run(
          "admin status --ca-cert=@/authority.pem --credentials=@/data/administrator.credentials"
              + " --endpoint="
              + server.address());
      Path log = directory.resolve("audit");
      Patience.await(
          "the request is audited", () -> Files.exists(log) && read(log).contains("\"tls\":true"));
      assertTrue(read(log).contains("\"decision\":\"allowed\""), read(log));
    }
  }

  @Test
  void anEncryptedBackupHidesItsItemsAndIsRestored() throws Exception {
    // Random, so that compression does not hide it.
    String secret = Backups.noise(new Random(1), 16);
    Path store = Files.createDirectory(directory.resolve("store"));
    run("backup create-key @/key");
    try (ServerProcess server = start("--object-store=@/store --archive-key-file=@/key");
        DynamoDbClient sdk = SdkClients.of(server.address())) {
      Backups backups = new Backups(sdk);
      String table = Tables.withPartitionKey(sdk);
      backups.put(table, secret, "value");
      String backup = backups.create(table);
      backups.awaitAvailable(backup);
      String restored = backups.startRestore(backup);
      Tables.awaitActive(sdk, restored);
      assertEquals(backups.items(table), backups.items(restored));
    }
    try (Stream<Path> files = Files.walk(store)) {
      List<Path> objects = files.filter(Files::isRegularFile).toList();
      assertFalse(objects.isEmpty());
      objects.forEach(object -> assertFalse(read(object).contains(secret), object::toString));
    }
  }
}
