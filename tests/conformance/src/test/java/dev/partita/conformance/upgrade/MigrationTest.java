package dev.partita.conformance.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.partita.base.Clock;
import dev.partita.base.Formats;
import dev.partita.conformance.CommandRun;
import dev.partita.server.DirectorySalvage;
import dev.partita.server.migration.Format1Migration;
import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Cursor;
import dev.partita.storage.DamagedFileException;
import dev.partita.storage.DataDirectory;
import dev.partita.storage.DataDirectoryException;
import dev.partita.storage.Direction;
import dev.partita.storage.Durability;
import dev.partita.storage.FreeSpaceProbe;
import dev.partita.storage.KeyValueStore;
import dev.partita.storage.rocksdb.RocksDbStore;
import dev.partita.storage.rocksdb.SharedMemory;
import dev.partita.testing.FreePorts;
import dev.partita.testing.powerloss.PreloadedLibrary;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The migration of format 1 when it is interrupted, lacks space or finds damage. */
class MigrationTest {
  private static final Fixture FIXTURE = new Fixture(1, Fixture.Scenario.KILLED_THREE_GROUPS);
  private static final FreeSpaceProbe AMPLE = () -> Long.MAX_VALUE;

  @TempDir Path root;
  private Path data;
  private Fixture.Extracted extracted;

  @BeforeEach
  void extract() throws IOException {
    extracted = FIXTURE.extract(root);
    data = root.resolve("node0");
  }

  @Test
  @Tag("slow")
  void everyStepLeavesTheOldDataOrTheNew() throws IOException {
    Path reference = Files.createDirectory(root.resolve("reference"));
    FIXTURE.extract(reference);
    List<Map<String, String>> before = records(reference.resolve("node0"));
    List<String> steps = new ArrayList<>();
    Format1Migration.run(reference.resolve("node0"), AMPLE, steps::add);
    List<Map<String, String>> after = records(reference.resolve("node0"));
    assertNotEquals(before, after);
    for (Map<String, String> group : after.subList(1, after.size())) {
      assertEquals(tokenKeys(before), tokenKeys(List.of(group)));
    }
    assertEquals(2 * SampleData.DEPOSITS, tokenKeys(before).size());
    assertEquals("migration complete", steps.getLast());

    for (String step : steps.subList(1, steps.size() - 1)) {
      assertThrows(
          CancellationException.class,
          () ->
              Format1Migration.run(
                  data,
                  AMPLE,
                  line -> {
                    if (line.equals(step)) {
                      throw new CancellationException();
                    }
                  }));
      boolean committed = step.contains("committed");
      assertTrue(DataDirectory.hasFormat(data, committed ? 2 : 1), step);
      assertEquals(committed ? after : before, records(data), step);
    }
  }

  @Test
  @Tag("slow")
  void survivesRepeatedKills() throws Exception {
    Random random = new Random(1);
    // The last kill follows the line before the commit.
    for (int steps = 1; steps <= 9 && DataDirectory.hasFormat(data, 1); steps++) {
      Process server = extracted.program().server(data).redirectErrorStream(true).start();
      try (BufferedReader output = server.inputReader(StandardCharsets.UTF_8)) {
        assertEquals(
            steps,
            output
                .lines()
                .takeWhile(line -> !line.startsWith("ready"))
                .filter(line -> line.contains("migrating"))
                .limit(steps)
                .count());
        Thread.sleep(random.nextInt(10));
      } finally {
        server.destroyForcibly().waitFor();
      }
    }
    try (Deployment server = FIXTURE.deployment(root)) {
      server.startAt(extracted.time());
      FixtureChecks.run(extracted, server.client(0));
    }
  }

  @Test
  @Tag("slow")
  void needsNoHardLinks() throws Exception {
    assumeTrue(PreloadedLibrary.isAvailable(), "needs Linux and a C compiler");
    List<String> command =
        new ArrayList<>(List.of("env", "LD_PRELOAD=" + PreloadedLibrary.compile("nolinks", root)));
    command.addAll(extracted.program().command());
    try (Deployment server = FIXTURE.deployment(root)) {
      server.start(new Program(command));
      FixtureChecks.run(extracted, server.client(0));
    }
  }

  @Test
  void checksForSpaceBeforeItWrites() throws IOException {
    Set<String> files = Fixture.files(data).keySet();
    Exception refusal =
        assertThrows(
            DataDirectoryException.class,
            () -> Format1Migration.run(data, () -> 10 << 20, _ -> {}));
    assertTrue(
        refusal.toString().matches(".*still has format 1.* \\d+ MiB needed, 10 MiB free"),
        refusal::toString);
    assertEquals(files, Fixture.files(data).keySet());
  }

  @Test
  void doesNotSkipADamagedGroup() throws IOException {
    Files.delete(data.resolve("groups/3/CURRENT"));
    assertThrows(DamagedFileException.class, () -> Format1Migration.run(data, AMPLE, _ -> {}));
    assertTrue(DataDirectory.hasFormat(data, 1));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void keepsFormat1UntilAMissingGroupIsRestored(int group) throws IOException {
    List<Map<String, String>> before = records(data);
    Path store = data.resolve("groups/" + group);
    Path aside = Files.move(store, root.resolve("aside"));
    assertThrows(DamagedFileException.class, () -> Format1Migration.run(data, AMPLE, _ -> {}));
    assertTrue(DataDirectory.hasFormat(data, 1));

    Files.move(aside, store);
    assertEquals(before, records(data));
    Format1Migration.run(data, AMPLE, _ -> {});
    assertTrue(DataDirectory.hasFormat(data, 2));
  }

  @Test
  void rejectsAnEmptyCatalogBesideItems() throws IOException {
    Path catalog = data.resolve("groups/0/1");
    Files.move(catalog, root.resolve("aside"));
    Files.createDirectory(catalog);
    assertThrows(DamagedFileException.class, () -> Format1Migration.run(data, AMPLE, _ -> {}));
    assertTrue(DataDirectory.hasFormat(data, 1));
  }

  @Test
  void rejectsADirectoryInUse() {
    try (DataDirectory _ = DataDirectory.open(data, new Formats(1, 1))) {
      Exception refusal =
          assertThrows(
              DataDirectoryException.class, () -> Format1Migration.run(data, AMPLE, _ -> {}));
      assertTrue(refusal.toString().contains("in use"), refusal::toString);
    }
  }

  @Test
  @Tag("slow")
  void adoptionMigratesFirst() throws Exception {
    CommandRun run =
        CommandRun.of(
            Map.of(
                "PARTITA_DATA",
                data.toString(),
                "PARTITA_NODE",
                "a",
                "PARTITA_NODES",
                "a=127.0.0.1:" + FreePorts.first(2)),
            "",
            "cluster",
            "adopt",
            "--config=" + Files.writeString(root.resolve("node.conf"), "cluster: shop\n"));
    assertEquals(0, run.exitCode(), run.output());
    try (DataDirectory directory = DataDirectory.open(data)) {
      assertNotNull(directory.owner());
    }
  }

  /** Salvage is the advice for a directory that is too damaged to migrate. */
  @Test
  @Tag("slow")
  void salvageNeedsNoMigration() throws IOException {
    try (Deployment server = FIXTURE.deployment(Files.createDirectory(root.resolve("salvaged")))) {
      DirectorySalvage.run(List.of(data), server.dataDirectory(0), _ -> {});
      server.startAt(extracted.time());
      JsonNode dump = new DatabaseDump(server.client(0)).read();
      for (JsonNode name : extracted.dump().required("TableNames")) {
        String items = "/" + name.asText() + "/Items";
        assertEquals(extracted.dump().requiredAt(items), dump.at(items));
      }
    }
  }

  /** The keys of tokens ('t') and of their expiry marks ('e'). */
  private static Set<String> tokenKeys(List<Map<String, String>> groups) {
    return groups.stream()
        .flatMap(group -> group.keySet().stream())
        .filter(key -> key.matches("TRANSACTIONS(74|65).*"))
        .collect(Collectors.toSet());
  }

  /** All records of each group's current generation. */
  private static List<Map<String, String>> records(Path path) {
    List<Map<String, String>> groups = new ArrayList<>();
    try (DataDirectory directory = DataDirectory.open(path, new Formats(1, 2));
        SharedMemory memory = new SharedMemory(16 << 20, 16 << 20)) {
      for (int group : directory.replicationGroupIds()) {
        Map<String, String> records = new TreeMap<>();
        try (KeyValueStore store =
            RocksDbStore.open(
                directory.groupDirectory(group), Durability.SYNC, memory, Clock.SYSTEM)) {
          for (ColumnFamily family : ColumnFamily.values()) {
            try (Cursor cursor =
                store.cursor(family, new byte[0], new byte[0], Direction.FORWARD)) {
              for (; cursor.isValid(); cursor.next()) {
                records.put(
                    family + HexFormat.of().formatHex(cursor.key()),
                    HexFormat.of().formatHex(cursor.value()));
              }
            }
          }
        }
        groups.add(records);
      }
    }
    return groups;
  }
}
