package dev.partita.conformance.migrate;

import dev.partita.conformance.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two servers for all tests of a class, and a migration for each test. */
abstract class MigrationFixture {
  private static final List<ServerProcess> SERVERS = new ArrayList<>();
  static Site source;
  static Site target;
  static Path sourceData;

  @TempDir Path directory;
  Migrator migrator;

  @BeforeAll
  static void startServers(@TempDir Path data) {
    for (String name : List.of("source", "target")) {
      SERVERS.add(ServerProcess.startPooled(data.resolve(name), "--test-controls"));
    }
    sourceData = data.resolve("source");
    source = new Site(SERVERS.getFirst().address());
    target = new Site(SERVERS.getLast().address());
  }

  @AfterAll
  static void stopServers() {
    ServerProcess.closeAll(SERVERS);
    SERVERS.clear();
  }

  @BeforeEach
  void createMigrator() {
    migrator = new Migrator(directory);
  }

  @AfterEach
  void killMigrator() {
    migrator.close();
  }

  static String[] options(String... more) {
    return Migrator.between(source, target, more);
  }

  static String filled(String streamViewType, int collections) {
    String table = source.create(streamViewType);
    source.fill(table, collections);
    return table;
  }
}
