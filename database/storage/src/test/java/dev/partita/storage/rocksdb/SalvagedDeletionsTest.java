package dev.partita.storage.rocksdb;

import static dev.partita.storage.rocksdb.OpenedStore.bytes;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.ColumnFamily;
import dev.partita.storage.Durability;
import dev.partita.storage.WriteSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Salvages data files that end with a range deletion, with plain and with partitioned indexes. */
@ParameterizedClass
@ValueSource(ints = {7, 8})
class SalvagedDeletionsTest {
  @Parameter int format;
  @TempDir Path temporary;

  @Test
  void aDeletionAfterTheLastEntryIsNoLoss() {
    writeTwoFiles("b");
    assertEquals(List.of("a", "b"), keysAndLosses());
  }

  @Test
  void aFileWithOnlyADeletionIsNoLoss() {
    writeTwoFiles();
    assertEquals(List.of("a"), keysAndLosses());
  }

  @Test
  void aFileWithOnlyADeletionIsAppliedWithoutAManifest() throws IOException {
    writeTwoFiles();
    for (Path manifest : files("CURRENT|MANIFEST-.*")) {
      Files.delete(manifest);
    }
    assertTrue(SalvagedFiles.find(store()).isManifestLost());
    assertEquals(List.of("a"), keysAndLosses());
  }

  @Test
  void aDamagedBlockBeforeTheDeletionIsALoss() throws IOException {
    writeTwoFiles("b");
    Path newest = files(".*\\.sst").getLast();
    byte[] damaged = Files.readAllBytes(newest);
    damaged[0] ^= 1;
    Files.write(newest, damaged);
    assertEquals(List.of("a", newest.toString()), keysAndLosses());
  }

  /** The first file has the keys a and m. The second has these keys, and deletes c to z. */
  private void writeTwoFiles(String... keys) {
    try (OpenedStore opened = new OpenedStore(store(), Durability.ASYNC, format)) {
      opened.put("a", "value");
      opened.put("m", "value");
      opened.store.flush();
      WriteSet writeSet = new WriteSet();
      for (String key : keys) {
        writeSet.put(ColumnFamily.ITEMS, bytes(key), bytes("value"));
      }
      writeSet.deleteRange(ColumnFamily.ITEMS, bytes("c"), bytes("z"));
      opened.store.write(writeSet, new WriteSet());
      opened.store.flush();
    }
  }

  private List<String> keysAndLosses() {
    SalvagedFiles salvaged = SalvagedFiles.find(store());
    List<String> found = new ArrayList<>(salvaged.unknownFiles());
    salvaged.readFiles(
        ColumnFamily.ITEMS,
        (key, _) -> found.add(new String(key, UTF_8)),
        lost -> found.add(lost.file()));
    return found;
  }

  private Path store() {
    return temporary.resolve("store");
  }

  private List<Path> files(String pattern) throws IOException {
    try (Stream<Path> files = Files.list(store())) {
      return files.filter(file -> file.getFileName().toString().matches(pattern)).sorted().toList();
    }
  }
}
