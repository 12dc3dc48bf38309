package dev.partita.conformance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.TransactWriteItem;

/** The life of an encrypted archive, as an operator sees it. */
@Tag("slow")
class EncryptedArchiveTest {
  @TempDir private Path directory;
  private final Random random = new Random(1);

  /** Random, so that compression leaves their first occurrence as it is. */
  private final List<String> markers = new ArrayList<>();

  private ServerProcess start(String data, String... more) throws Exception {
    List<String> options = new ArrayList<>(List.of(more));
    options.add("--object-store=" + Files.createDirectories(directory.resolve("store")));
    return ServerProcess.startPooled(directory.resolve(data), options.toArray(String[]::new));
  }

  private static String backup(int exitCode, String words, String expected) throws Exception {
    CommandRun run = CommandRun.of(("backup " + words).split(" ", -1));
    assertEquals(exitCode, run.exitCode(), run.output());
    assertTrue(run.output().contains(expected), run.output());
    return run.output();
  }

  private static void backup(ServerProcess server, int exitCode, String words, String expected)
      throws Exception {
    backup(exitCode, words + " --endpoint " + server.address(), expected);
  }

  private static String createKey(String words) throws Exception {
    return backup(0, "create-key " + words, "wrote key")
        .replaceAll("(?s).*wrote key (\\w+).*", "$1");
  }

  private String marker() {
    markers.add(Backups.noise(random, 16));
    return markers.getLast();
  }

  /** Writes an item of nearly 400 KB with markers as key, indexed value, name and value. */
  private void write(DynamoDbClient sdk, String table) {
    var item =
        Values.item(
            "p",
            Values.string(marker()),
            "g",
            Values.string(marker()),
            marker(),
            Values.string(marker() + Backups.noise(random, 400_000)));
    sdk.transactWriteItems(all ->
        all.transactItems(
            List.of(
                TransactWriteItem.builder().put(put -> put.tableName(table).item(item)).build())));
  }

  /** The markers in the names and contents of all objects. No server may be running. */
  private Set<String> exposed() throws IOException {
    Set<String> found = new HashSet<>();
    try (Stream<Path> files = Files.walk(directory.resolve("store"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String text = file + Files.readString(file, StandardCharsets.ISO_8859_1);
        markers.stream().filter(text::contains).forEach(found::add);
      }
    }
    return found;
  }

  @Test
  void onlyTheHolderOfTheKeyRestores() throws Exception {
    Map<String, Set<Map<String, AttributeValue>>> expected = new HashMap<>();
    try (ServerProcess server = start("lost");
        DynamoDbClient sdk = SdkClients.of(server.address())) {
      String plain = Tables.withGlobalIndex(sdk);
      markers.add(plain);
      write(sdk, plain);
      backup(server, 0, "create --all", plain);
      expected.put(plain, new Backups(sdk).items(plain));
      server.kill();
    }
    assertEquals(Set.copyOf(markers), exposed());
    markers.clear();

    Path file = directory.resolve("key");
    createKey(file.toString());
    String old = Files.readString(file);
    String key;
    try (ServerProcess server = start("lost", "--archive-key-file=" + file);
        DynamoDbClient sdk = SdkClients.of(server.address())) {
      Backups backups = new Backups(sdk);
      String table = Tables.withGlobalIndex(sdk);
      markers.add(table);
      write(sdk, table);
      backups.enableRecovery(table, 1);
      backups.awaitAvailable(backups.create(table));
      key = createKey("--add " + file);
      backup(server, 0, "rotate-key " + key, "rotated to key " + key);
      write(sdk, table);
      backups.awaitArchived(table, Backups.moment());
      expected.put(table, backups.items(table));
      server.kill();
    }
    String rotated = Files.readAllLines(file).getLast();
    try (ServerProcess server = start("lost")) {
      backup(server, 1, "create --all", "need key " + key);
      backup(server, 1, "reset-key", "disable point-in-time recovery");
      server.kill();
    }
    assertEquals(Set.of(), exposed());

    Files.writeString(file, old);
    try (ServerProcess server = start("new", "--archive-key-file=" + file);
        DynamoDbClient sdk = SdkClients.of(server.address())) {
      backup(server, 1, "restore --all --accept-omissions", "needs key " + key);
      assertEquals(List.of(), sdk.listTables().tableNames());
      backup(server, 1, "list", "needs key " + key);
      Files.writeString(file, rotated);
      backup(server, 0, "verify", "intact");
      backup(server, 0, "restore --all", "restored 2 items");
      expected.forEach((table, items) -> assertEquals(items, new Backups(sdk).items(table)));
      server.kill();
    }

    // Not the first backup: a restart with a key may have rewritten its manifest.
    try (ServerProcess server = start("other");
        DynamoDbClient sdk = SdkClients.of(server.address())) {
      Backups backups = new Backups(sdk);
      backups.awaitAvailable(backups.create(Tables.withGlobalIndex(sdk)));
      backup(server, 1, "list", "AVAILABLE");
    }
  }
}
