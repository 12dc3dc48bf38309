package dev.partita.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.partita.storage.DamagedFileException;
import dev.partita.storage.Directories;
import dev.partita.storage.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MissingLogTest {
  @TempDir Path directory;

  private void delete(String glob) throws IOException {
    try (var files = Files.newDirectoryStream(directory, glob)) {
      for (Path file : files) {
        Files.delete(file);
      }
    }
  }

  private static void assertHoldsItem(Path store, Durability durability) {
    try (OpenedStore opened = new OpenedStore(store, durability)) {
      assertEquals("value", opened.get("key"));
    }
  }

  @Test
  void aStoreWithoutItsLogIsRefusedAndLeftUnchanged() throws IOException {
    try (OpenedStore opened = new OpenedStore(directory)) {
      opened.put("key", "value");
    }
    delete("*.log");
    List<String> files = Directories.names(directory);
    for (Durability durability : List.of(Durability.SYNC, Durability.ASYNC)) {
      Exception refusal =
          assertThrows(
              DamagedFileException.class, () -> new OpenedStore(directory, durability).close());
      assertTrue(refusal.toString().contains("write-ahead log is missing"), refusal::toString);
    }
    assertEquals(files, Directories.names(directory));
  }

  @Test
  void aCleanCloseSavesTheWritesOfADeletedLog() throws IOException {
    try (OpenedStore opened = new OpenedStore(directory)) {
      opened.put("key", "value");
      delete("*.log");
    }
    assertHoldsItem(directory, Durability.SYNC);
  }

  @Test
  void aReplicaNeedsNoWriteAheadLog() throws IOException {
    try (OpenedStore opened = new OpenedStore(directory, Durability.LOGGED)) {
      opened.put("key", "value");
    }
    delete("*.log");
    assertHoldsItem(directory, Durability.LOGGED);
  }

  @Test
  void aCheckpointOpensRepeatedly() {
    Path checkpoint = directory.resolve("checkpoint");
    try (OpenedStore opened = new OpenedStore(directory.resolve("store"))) {
      opened.put("key", "value");
      opened.store.checkpoint(checkpoint);
    }
    assertHoldsItem(checkpoint, Durability.SYNC);
    assertHoldsItem(checkpoint, Durability.SYNC);
  }

  @Test
  void anInterruptedCreationIsCompleted() throws IOException {
    new OpenedStore(directory).close();
    delete("{*.log,OPTIONS-*}");
    try (OpenedStore opened = new OpenedStore(directory)) {
      opened.put("key", "value");
    }
    assertHoldsItem(directory, Durability.SYNC);
  }
}
